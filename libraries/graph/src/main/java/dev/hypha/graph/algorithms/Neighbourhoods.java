package dev.hypha.graph.algorithms;

import dev.hypha.spi.internal.Thresholds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Messages that name a vertex's neighbours: the vertex's own id, then theirs in ascending order.
final class Neighbourhoods {
    /// From this ratio of the lists' lengths on, a binary search is faster than a linear scan.
    private static final long MUCH_LONGER = Thresholds.of(16, 1);

    private static final int MARKED_IDS_MAX = 1 << 25;

    /// All 0 between two vertices. It ends with the worker's thread.
    private static final ThreadLocal<byte[]> MARKS = ThreadLocal.withInitial(() -> new byte[0]);

    private Neighbourhoods() {}

    static long[] message(long id, long[] neighbours) {
        long[] message = new long[neighbours.length + 1];
        message[0] = id;
        System.arraycopy(neighbours, 0, message, 1, neighbours.length);
        Arrays.sort(message, 1, message.length);
        return message;
    }

    /// Keeps one message of each sender: a neighbour with edges in both directions sends two, which follow each
    /// other.
    static List<long[]> distinct(Iterable<long[]> messages) {
        List<long[]> distinct = new ArrayList<>();
        for (long[] message : messages) {
            if (distinct.isEmpty() || distinct.getLast()[0] != message[0]) {
                distinct.add(message);
            }
        }
        return distinct;
    }

    /// Counts the edges in these lists that lead to other senders.
    static long edgesAmong(List<long[]> messages) {
        long[] senders = new long[messages.size()];
        long all = 0;
        for (int at = 0; at < senders.length; at++) {
            senders[at] = messages.get(at)[0];
            all |= senders[at];
        }
        if (all >= 0 && all < MARKED_IDS_MAX) {
            return markedAmong(senders, (int) all, messages);
        }
        Arrays.sort(senders);
        long edges = 0;
        for (long[] message : messages) {
            edges += common(senders, message);
        }
        return edges;
    }

    /// Most graphs have small ids. A mark for each sender then replaces the comparisons.
    ///
    /// @param largest no sender has a larger id
    private static long markedAmong(long[] senders, int largest, List<long[]> messages) {
        byte[] marks = MARKS.get();
        if (marks.length <= largest) {
            marks = new byte[2 * Integer.highestOneBit(largest | 1)];
            MARKS.set(marks);
        }
        for (long sender : senders) {
            marks[(int) sender] = 1;
        }
        long edges = 0;
        for (long[] message : messages) {
            edges +=
                    message.length > MUCH_LONGER * senders.length ? searched(senders, message) : marked(marks, message);
        }
        for (long sender : senders) {
            marks[(int) sender] = 0;
        }
        return edges;
    }

    private static int marked(byte[] marks, long[] message) {
        int found = 0;
        for (int at = 1; at < message.length; at++) {
            long id = message[at];
            found += id >= 0 && id < marks.length ? marks[(int) id] : 0;
        }
        return found;
    }

    private static int searched(long[] ids, long[] message) {
        int found = 0;
        for (long id : ids) {
            found += Arrays.binarySearch(message, 1, message.length, id) >= 0 ? 1 : 0;
        }
        return found;
    }

    private static int common(long[] ids, long[] message) {
        int named = message.length - 1;
        if (named > MUCH_LONGER * ids.length) {
            return searched(ids, message);
        }
        if (ids.length > MUCH_LONGER * named) {
            int found = 0;
            for (int i = 1; i <= named; i++) {
                found += Arrays.binarySearch(ids, message[i]) >= 0 ? 1 : 0;
            }
            return found;
        }
        int found = 0;
        for (int i = 0, j = 1; i < ids.length && j <= named; ) {
            long left = ids[i];
            long right = message[j];
            found += left == right ? 1 : 0;
            i += left <= right ? 1 : 0;
            j += right <= left ? 1 : 0;
        }
        return found;
    }
}
