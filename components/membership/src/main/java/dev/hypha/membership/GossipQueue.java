package dev.hypha.membership;

import dev.hypha.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Rows that are still to be sent to others. Each row is sent a limited number of times, which grows with the
/// logarithm of the cluster's size (SWIM, section 4.1). The least often sent rows go first. Later news about a node
/// replaces earlier news.
final class GossipQueue {
    private static final int RETRANSMIT_FACTOR = 3;

    private static final class Item {
        private final NodeId subject;
        private final byte[] row;
        private boolean replaced;

        private Item(NodeId subject, byte[] row) {
            this.subject = subject;
            this.row = row;
        }
    }

    private final Map<NodeId, Item> current = new HashMap<>();
    /// The rows by how often they were sent. Replaced rows are dropped when they are reached.
    private final List<ArrayDeque<Item>> levels = new ArrayList<>();

    boolean isEmpty() {
        return current.isEmpty();
    }

    void add(NodeId subject, byte[] row) {
        Item item = new Item(subject, row);
        Item former = current.put(subject, item);
        if (former != null) {
            former.replaced = true;
        }
        level(0).add(item);
    }

    private ArrayDeque<Item> level(int index) {
        while (levels.size() <= index) {
            levels.add(new ArrayDeque<>());
        }
        return levels.get(index);
    }

    /// The number of times that each row is sent in a cluster of the given size.
    static int limit(int clusterSize) {
        return RETRANSMIT_FACTOR * (int) Math.ceil(Math.log10(clusterSize + 1.0));
    }

    /// Adds rows to a packet until it is full.
    void fill(PacketWriter packet, int clusterSize) {
        int limit = limit(clusterSize);
        List<Item> again = List.of();
        // A sent row moves up a level after that level was processed, so it is not sent twice.
        int target = levels.size();
        for (int told = 0; told < target; told++) {
            ArrayDeque<Item> level = levels.get(told);
            List<Item> moved = new ArrayList<>();
            boolean full = false;
            while (!level.isEmpty()) {
                Item item = level.peek();
                if (!item.replaced && !packet.fits(item.row.length)) {
                    full = true;
                    break;
                }
                level.remove();
                if (!item.replaced) {
                    packet.add(item.row);
                    moved.add(item);
                }
            }
            promote(again, told, limit);
            again = moved;
            if (full) {
                promote(again, told + 1, limit);
                return;
            }
        }
        promote(again, target, limit);
    }

    private void promote(List<Item> items, int told, int limit) {
        for (Item item : items) {
            if (told >= limit) {
                current.remove(item.subject, item);
            } else {
                level(told).add(item);
            }
        }
    }
}
