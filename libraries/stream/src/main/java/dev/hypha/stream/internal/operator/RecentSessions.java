package dev.hypha.stream.internal.operator;

import dev.hypha.stream.internal.data.ByteReader;
import dev.hypha.stream.internal.data.ByteWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The sessions of the latest mail, merged on the heap. Each event extends its session, and to change a stored one
/// takes five operations of the store; so a session stays here until it ends, or until a checkpoint needs it.
final class RecentSessions {
    private static final int SESSIONS_MAX = 1 << 16;
    private static final int BYTES_MAX = 4 << 20;

    /// Bounds the search among the sessions of one key.
    private static final int OF_KEY_MAX = 16;

    /// Takes over sessions. They may overlap each other, and stored ones.
    @FunctionalInterface
    interface Store {
        void add(byte[] key, long start, long end, byte[] accumulator);
    }

    private static final class Recent {
        final int slot;
        long start;
        long end;

        Recent(int slot, long start, long end) {
            this.slot = slot;
            this.start = start;
            this.end = end;
        }
    }

    private final Cells cells;
    private final Store store;
    private final ByteWriter scratch = new ByteWriter();
    private final Map<KeyBytes, List<Recent>> byKey = new LinkedHashMap<>();
    private int slots;
    private long bytes;

    /// No session ends before this time.
    private long firstEnd = Long.MAX_VALUE;

    RecentSessions(Cells cells, Store store) {
        this.cells = cells;
        this.store = store;
    }

    /// Adds a session.
    ///
    /// @param mail has its accumulator next, as a block
    void add(byte[] key, long start, long end, ByteReader mail) {
        if (slots == SESSIONS_MAX || bytes >= BYTES_MAX) {
            storeAll();
        }
        List<Recent> sessions = byKey.computeIfAbsent(new KeyBytes(key), _ -> new ArrayList<>(2));
        Recent session = overlapping(sessions, key, start, end);
        session.start = Math.min(session.start, start);
        session.end = Math.max(session.end, end);
        firstEnd = Math.min(firstEnd, session.end);
        bytes += mail.length();
        cells.merge(session.slot, mail);
    }

    private Recent overlapping(List<Recent> sessions, byte[] key, long start, long end) {
        for (int at = sessions.size() - 1; at >= 0; at--) {
            Recent each = sessions.get(at);
            if (start < each.end && each.start < end) {
                return each;
            }
        }
        if (sessions.size() == OF_KEY_MAX) {
            store(key, sessions.removeFirst());
        }
        sessions.add(new Recent(slots, start, end));
        cells.grow(++slots);
        bytes += key.length;
        return sessions.getLast();
    }

    /// Stores the sessions that end at a time or before it.
    void storeEndingBy(long time) {
        if (firstEnd > time) {
            return;
        }
        firstEnd = Long.MAX_VALUE;
        byKey.entrySet().removeIf(each -> {
            List<Recent> sessions = each.getValue();
            var _ = storeIf(each.getKey().bytes, sessions, session -> session.end <= time);
            sessions.forEach(session -> firstEnd = Math.min(firstEnd, session.end));
            return sessions.isEmpty();
        });
        if (byKey.isEmpty()) {
            cells.clear();
            slots = 0;
            bytes = 0;
        }
    }

    void storeAll() {
        storeEndingBy(Long.MAX_VALUE);
    }

    /// Stores the sessions of a key that begin before a time, and returns whether there were any.
    boolean storeBeginningBefore(byte[] key, long time) {
        List<Recent> sessions = byKey.get(new KeyBytes(key));
        return sessions != null && storeIf(key, sessions, session -> session.start < time);
    }

    private boolean storeIf(byte[] key, List<Recent> sessions, Predicate<Recent> test) {
        int before = sessions.size();
        for (int at = 0; at < sessions.size(); ) {
            if (test.test(sessions.get(at))) {
                store(key, sessions.remove(at));
            } else {
                at++;
            }
        }
        return sessions.size() < before;
    }

    private void store(byte[] key, Recent session) {
        cells.write(session.slot, scratch);
        store.add(key, session.start, session.end, scratch.take());
    }

    /// See [KeyedOperator#nextDue]. It may be earlier, if a session has been extended.
    long nextDue() {
        return firstEnd;
    }
}
