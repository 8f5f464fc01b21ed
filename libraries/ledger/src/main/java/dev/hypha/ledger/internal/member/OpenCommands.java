package dev.hypha.ledger.internal.member;

import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.internal.state.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The commands of a member that have no answer yet. Each is sent until it is applied, and answered when the state
/// after its round is signed. Guarded by its member, except for [#add].
final class OpenCommands {
    private static final long RESEND_MILLIS = 5000;
    private static final long SKIPPED_MILLIS = 300;

    /// A query that waits for a change is answered after this time, and its client asks again.
    private static final long WAIT_MILLIS = 10_000;

    /// Thousands of callers would otherwise queue for the member's lock, with the engine's thread among them.
    private final Queue<Open> arrived = new ConcurrentLinkedQueue<>();

    private final Map<Long, Open> unapplied = new LinkedHashMap<>();
    private final List<Open> waiting = new ArrayList<>();
    private final List<Open> ofThisRound = new ArrayList<>();
    private final Deque<Open> unsigned = new ArrayDeque<>();

    static final class Open {
        final CompletableFuture<Answer> answer = new CompletableFuture<>();
        final long id;
        final byte[] command;
        final Optional<Query> query;
        long dueAt;
        long round;
        Result result = Result.NOT_YET;

        Open(LogEntry entry, Optional<Query> query) {
            this.id = entry.id();
            this.command = LogEntry.CODEC.encode(entry);
            this.query = query;
        }
    }

    int size() {
        admit();
        return unapplied.size() + ofThisRound.size() + unsigned.size();
    }

    void add(Open open, long now) {
        open.dueAt = now + RESEND_MILLIS;
        arrived.add(open);
    }

    private void admit() {
        for (Open open = arrived.poll(); open != null; open = arrived.poll()) {
            @Nullable Open earlier = unapplied.put(open.id, open);
            if (earlier != null) {
                earlier.answer.complete(new Answer.Away("the command was sent again"));
            }
        }
    }

    /// Notes that the member had used up its share of the round.
    void skipped(long id, long now) {
        admit();
        @Nullable Open open = unapplied.get(id);
        if (open != null) {
            open.dueAt = now + SKIPPED_MILLIS;
        }
    }

    void applied(long id, Result result, long now) {
        admit();
        @Nullable Open open = unapplied.remove(id);
        if (open != null) {
            open.result = open.query.isPresent() ? Result.NOT_YET : result;
            open.dueAt = now + WAIT_MILLIS;
            (open.query.isPresent() ? waiting : ofThisRound).add(open);
        }
    }

    /// Answers the queries whose markers have been applied, as far as the state has an answer.
    void endRound(long round, Function<Query, Result> state) {
        waiting.forEach(each -> each.result = state.apply(each.query.orElseThrow()));
        waiting.removeIf(each -> !(each.result instanceof Result.NotYet) && ofThisRound.add(each));
        ofThisRound.forEach(each -> each.round = round);
        unsigned.addAll(ofThisRound);
        ofThisRound.clear();
    }

    List<Open> signed(long round) {
        List<Open> done = new ArrayList<>();
        while (!unsigned.isEmpty() && unsigned.getFirst().round <= round) {
            done.add(unsigned.removeFirst());
        }
        return done;
    }

    /// Sends everything again, because nobody has signed the state that gave the results.
    void stateReplaced(long now) {
        for (Open each : takeAll()) {
            each.dueAt = now;
            unapplied.put(each.id, each);
        }
    }

    List<Open> takeAll() {
        admit();
        List<Open> all = Stream.of(unsigned, ofThisRound, waiting, unapplied.values())
                .flatMap(Collection::stream)
                .toList();
        Stream.of(unsigned, ofThisRound, waiting, unapplied.values()).forEach(Collection::clear);
        return all;
    }

    /// Forgets what nobody waits for, and returns the commands to send again.
    ///
    /// @param sending false while the engine still has the earlier copies
    List<byte[]> tick(long now, boolean sending) {
        admit();
        waiting.removeIf(each -> each.answer.isDone()
                || (now > each.dueAt && each.answer.complete(new Answer.Decided(Result.NOT_YET, 0))));
        unapplied.values().removeIf(each -> each.answer.isDone());
        List<byte[]> again = new ArrayList<>();
        for (Open each : unapplied.values()) {
            if (sending && now >= each.dueAt) {
                each.dueAt = now + RESEND_MILLIS;
                again.add(each.command);
            }
        }
        return again;
    }
}
