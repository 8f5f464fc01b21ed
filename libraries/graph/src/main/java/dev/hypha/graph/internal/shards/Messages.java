package dev.hypha.graph.internal.shards;

import dev.hypha.graph.spi.RowBlock;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Iterates over the messages of one vertex after the other; one object is reused for all vertices, to be iterated
/// once for each.
public final class Messages<M> implements Iterator<M> {
    /// The number of bits by which a sender's number is shifted to make room for its tag.
    private final int tagBits;

    private int[] senders = {};
    private @Nullable M[] broadcasts;
    private Inbox<M> inbox = new Inbox<>(0);
    /// The next entry whose sender has sent a message, or `end`.
    private int at;

    private int end;
    private int entry = Inbox.NONE;

    /// The combined message, if messages were combined.
    private @Nullable M combined;

    private long count;
    private final Once once = new Once();

    /// Whether the program has seen the end of this vertex's messages.
    private boolean hasEnded;

    private boolean wasRepeated;

    @SuppressWarnings("unchecked") // an array of a type variable
    Messages(boolean tagged) {
        tagBits = tagged ? 1 : 0;
        broadcasts = (M[]) new Object[0];
    }

    void open(RowBlock collected, @Nullable M[] sent, Inbox<M> direct, int vertex) {
        senders = collected.targets();
        broadcasts = sent;
        open(direct, vertex);
        end = collected.to(vertex);
        at = nextWithMessage(collected.from(vertex));
    }

    /// For a superstep without broadcasts.
    void open(Inbox<M> direct, int vertex) {
        inbox = direct;
        at = 0;
        end = 0;
        entry = direct.first(vertex);
        combined = null;
        count = 0;
    }

    /// The first entry from this one on whose sender has sent a message. The message itself is not kept in a
    /// field: that would cost more than reading it twice.
    private int nextWithMessage(int from) {
        int entryAt = from;
        while (entryAt < end && broadcasts[senders[entryAt] >>> tagBits] == null) {
            entryAt++;
        }
        return entryAt;
    }

    /// Combines all messages into one.
    void combine(MessageCombiner<M> combiner) {
        if (hasNext()) {
            M all = next();
            all = hasNext() ? combiner.copyOf(all) : all;
            while (hasNext()) {
                all = combiner.combine(all, combiner.copyOf(next()));
            }
            combined = all;
            count--;
        }
    }

    /// The messages, in the form that a program receives.
    Iterable<M> once() {
        hasEnded = false;
        return once;
    }

    /// Whether the program has ever begun a second loop over messages, which is empty.
    boolean wasRepeated() {
        return wasRepeated;
    }

    private final class Once implements Iterable<M> {
        @Override
        public Iterator<M> iterator() {
            wasRepeated |= hasEnded && count > 0;
            return Messages.this;
        }
    }

    long count() {
        return count;
    }

    @Override
    public boolean hasNext() {
        if (at < end || entry != Inbox.NONE || combined != null) {
            return true;
        }
        hasEnded = true;
        return false;
    }

    @Override
    public M next() {
        M message;
        if (at < end) {
            message = broadcasts[senders[at] >>> tagBits];
            at = nextWithMessage(at + 1);
        } else if (entry != Inbox.NONE) {
            message = inbox.message(entry);
            entry = inbox.next(entry);
        } else {
            message = combined;
            combined = null;
        }
        if (message == null) {
            throw new NoSuchElementException("no message is left");
        }
        count++;
        return message;
    }
}
