package dev.hypha.stream.internal.operator;

import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import dev.hypha.stream.internal.data.KeyBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The sessions of the latest mail, merged on the heap. Each event extends its session, and to change a stored one
/// takes five operations of the store; so a session stays here, until it meets a stored one, or has not changed
/// between two checkpoints.
final class RecentSessions {
    private static final int SESSIONS_MAX = Thresholds.of(1 << 16, 8);
    private static final int BYTES_MAX = 4 << 20;

    /// Bounds the search among the sessions of one key.
    private static final int OF_KEY_MAX = 16;

    /// Where the other sessions are.
    interface Store {
        /// Takes over a session, which may overlap stored ones.
        void add(byte[] key, long start, long end, byte[] accumulator);

        boolean overlaps(byte[] key, long start, long end);

        /// Copies a session that overlaps no stored one into the next checkpoint, and drains its accumulator.
        void includeInCheckpoint(byte[] key, long start, long end, ByteWriter accumulator);
    }

    /// A session that overlaps no other recent one.
    static final class Recent {
        final byte[] key;
        private int slot;
        private boolean hasChanged;
        long start;
        long end;

        private Recent(byte[] key, int slot, long start, long end) {
            this.key = key;
            this.slot = slot;
            this.start = start;
            this.end = end;
        }
    }

    private final Cells cells;
    private final Store store;
    private final ByteWriter scratch = new ByteWriter();
    private final Map<KeyBytes, List<Recent>> byKey = new LinkedHashMap<>();

    /// Those that no event can extend any more, and that overlap no stored one.
    private final Queue<Recent> ended = new PriorityQueue<>(Comparator.<Recent>comparingLong(each -> each.end)
            .thenComparing(each -> each.key, Arrays::compareUnsigned));

    private int slots;
    private long bytes;

    /// No open session ends before this time.
    private long firstEnd = Long.MAX_VALUE;

    private boolean isSettled = true;

    RecentSessions(Cells cells, Store store) {
        this.cells = cells;
        this.store = store;
    }

    /// Adds a session.
    ///
    /// @param mail has its accumulator next, as a block
    void add(byte[] key, long start, long end, ByteReader mail) {
        if (slots == SESSIONS_MAX || bytes >= BYTES_MAX) {
            makeRoom();
        }
        List<Recent> sessions = byKey.computeIfAbsent(new KeyBytes(key), _ -> new ArrayList<>(2));
        Recent session = joined(sessions, key, start, end);
        firstEnd = Math.min(firstEnd, session.end);
        isSettled = false;
        session.hasChanged = true;
        bytes += mail.length();
        cells.merge(session.slot, mail);
    }

    /// Frees the slots of sessions that have ended or were merged. If that frees little, it stores all sessions.
    private void makeRoom() {
        List<Recent> live = new ArrayList<>(ended);
        byKey.values().forEach(live::addAll);
        ByteWriter accumulators = new ByteWriter();
        long keyBytes = 0;
        for (Recent session : live) {
            cells.write(session.slot, scratch);
            accumulators.drain(scratch);
            keyBytes += session.key.length;
        }
        byte[] kept = accumulators.take();
        if (live.size() > SESSIONS_MAX / 4 * 3 || keyBytes + kept.length > BYTES_MAX / 4 * 3) {
            storeAll();
            return;
        }
        cells.clear();
        cells.grow(live.size());
        slots = 0;
        bytes = keyBytes + kept.length;
        for (ByteReader in = new ByteReader(kept); slots < live.size(); slots++) {
            live.get(slots).slot = slots;
            cells.merge(slots, new ByteReader(in.block()));
        }
    }

    /// The session that covers a span, after it has taken in all others that the span overlaps.
    private Recent joined(List<Recent> sessions, byte[] key, long start, long end) {
        @Nullable Recent first = null;
        for (int at = 0; at < sessions.size(); at++) {
            Recent each = sessions.get(at);
            if (start < each.end && each.start < end) {
                if (first == null) {
                    first = each;
                } else {
                    cells.write(each.slot, scratch);
                    cells.merge(first.slot, new ByteReader(scratch.take()));
                    sessions.remove(at--);
                }
                first.start = Math.min(first.start, Math.min(start, each.start));
                first.end = Math.max(first.end, Math.max(end, each.end));
            }
        }
        if (first != null) {
            return first;
        } else if (sessions.size() == OF_KEY_MAX) {
            store(sessions.removeFirst());
        }
        sessions.add(new Recent(key, slots, start, end));
        cells.grow(++slots);
        bytes += key.length;
        return sessions.getLast();
    }

    /// Closes the sessions that end at a time or before it. See [#firstEnded].
    void endBy(long time) {
        if (firstEnd <= time) {
            removeIf(session -> session.end <= time && (storeIfOverlapping(session) || ended.add(session)));
        }
    }

    /// Makes [#nextDue] and the timers of the stored sessions exact.
    void settle() {
        if (!isSettled) {
            removeIf(this::storeIfOverlapping);
            isSettled = true;
        }
    }

    private boolean storeIfOverlapping(Recent session) {
        return store.overlaps(session.key, session.start, session.end) && store(session);
    }

    /// Makes all sessions part of the next checkpoint. Idle ones are stored, or each checkpoint would copy them
    /// again.
    void beforeCheckpoint() {
        storeEnded();
        removeIf(session -> session.hasChanged ? storeIfOverlapping(session) : store(session));
        isSettled = true;
        for (List<Recent> sessions : byKey.values()) {
            for (Recent session : sessions) {
                session.hasChanged = false;
                cells.write(session.slot, scratch);
                store.includeInCheckpoint(session.key, session.start, session.end, scratch);
            }
        }
    }

    private void storeEnded() {
        ended.forEach(this::store);
        ended.clear();
    }

    private void storeAll() {
        storeEnded();
        removeIf(this::store);
        cells.clear();
        slots = 0;
        bytes = 0;
    }

    private void removeIf(Predicate<Recent> isTaken) {
        firstEnd = Long.MAX_VALUE;
        byKey.values().removeIf(sessions -> {
            sessions.removeIf(isTaken);
            sessions.forEach(session -> firstEnd = Math.min(firstEnd, session.end));
            return sessions.isEmpty();
        });
    }

    /// Stores the open sessions of a key that begin before a time, and returns whether there were any.
    boolean storeBeginningBefore(byte[] key, long time) {
        List<Recent> sessions = byKey.get(new KeyBytes(key));
        return sessions != null && sessions.removeIf(session -> session.start < time && store(session));
    }

    /// Returns true, for the tests of `removeIf`.
    private boolean store(Recent session) {
        cells.write(session.slot, scratch);
        store.add(session.key, session.start, session.end, scratch.take());
        return true;
    }

    /// The closed session that has ended first.
    Optional<Recent> firstEnded() {
        return Optional.ofNullable(ended.peek());
    }

    /// Removes that session, and returns its result.
    Object takeResult() {
        return cells.result(ended.remove().slot);
    }

    /// See [KeyedOperator#nextDue]. It may be earlier, if a session has been extended.
    long nextDue() {
        return Math.min(firstEnd, firstEnded().map(session -> session.end).orElse(Long.MAX_VALUE));
    }
}
