package dev.hypha.graph.internal.shards;

import dev.hypha.graph.internal.edges.LongIndex;
import java.util.BitSet;

/// Keeps one message for each receiver, while the vertices of one partition send. Partitions are the same for any
/// number of workers, so the results are too.
final class CombiningSender<M> {
    private final MessageCombiner<M> combiner;
    private final AddressedMessages<M> mail;

    /// The position of each receiver in the mail.
    private final LongIndex receivers = new LongIndex(0);

    /// The positions whose messages nobody else has.
    private final BitSet combined = new BitSet();

    /// @param mail must be empty
    CombiningSender(MessageCombiner<M> combiner, AddressedMessages<M> mail) {
        this.combiner = combiner;
        this.mail = mail;
    }

    void send(long id, M message) {
        int at = receivers.add(id);
        if (at == mail.size()) {
            mail.add(id, message);
        } else {
            M before = combined.get(at) ? mail.message(at) : combiner.copyOf(mail.message(at));
            mail.replace(at, combiner.combine(combiner.copyOf(message), before)); // an inbox has the newest first
            combined.set(at);
        }
    }
}
