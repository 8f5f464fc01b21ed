package dev.hypha.membership;

import dev.hypha.ClusterEvent;
import dev.hypha.ClusterNode;
import dev.hypha.ClusterView;
import dev.hypha.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// All known nodes as rows, the view that shows them, and the events that lead to the next view. Present and ended
/// nodes are also in lists, from which random ones are drawn in O(1).
final class MemberTable {
    private final RandomGenerator random;
    private final Row self;
    private final Map<NodeId, Row> rows = new HashMap<>();
    /// The present nodes except this one, in no particular order.
    private final List<Row> present = new ArrayList<>();
    /// The dead nodes, in no particular order.
    private final List<Row> dead = new ArrayList<>();
    private final List<ClusterEvent> events = new ArrayList<>();
    private ClusterView view;
    /// Null if all nodes can reach each other.
    private @Nullable Predicate<NodeId> isNeighbour;

    MemberTable(Member self, RandomGenerator random) {
        this.random = random;
        this.self = new Row(self, 0, Status.ALIVE);
        ClusterNode node = this.self.node();
        this.self.published(node);
        view = ClusterView.of(node);
        rows.put(self.id(), this.self);
    }

    Row self() {
        return self;
    }

    ClusterView view() {
        return view;
    }

    Collection<Row> all() {
        return Collections.unmodifiableCollection(rows.values());
    }

    @Nullable
    Row row(NodeId id) {
        return rows.get(id);
    }

    void limitNeighbours(Predicate<NodeId> isNeighbour) {
        this.isNeighbour = isNeighbour;
    }

    /// The present nodes to which this one sends packets, in no particular order.
    List<Row> neighbours() {
        @Nullable Predicate<NodeId> limit = isNeighbour;
        return limit == null
                ? Collections.unmodifiableList(present)
                : present.stream().filter(row -> limit.test(row.id())).toList();
    }

    /// The number of present nodes, including this one.
    int size() {
        return present.size() + 1;
    }

    int deadSize() {
        return dead.size();
    }

    /// Adds an unknown node.
    void add(Row row) {
        rows.put(row.id(), row);
        if (row.status().isPresent()) {
            list(present, row);
        }
        publish(row);
    }

    /// Changes the status of a row, and moves it to the list for that status. The caller publishes the change.
    void move(Row row, Status status) {
        if (row != self) {
            unlist(row);
        }
        row.status(status);
        if (row == self) {
            return;
        }
        if (status.isPresent()) {
            list(present, row);
        } else if (status == Status.DEAD) {
            list(dead, row);
        }
    }

    /// Removes the row of an ended node.
    void forget(Row row) {
        unlist(row);
        rows.remove(row.id());
        events.add(new ClusterEvent.Forgotten(epoch(), row.node()));
    }

    private static void list(List<Row> list, Row row) {
        row.index = list.size();
        list.add(row);
    }

    private void unlist(Row row) {
        List<Row> list = row.status().isPresent() ? present : dead;
        if (row.status() == Status.LEFT) {
            return;
        }
        Row last = list.removeLast();
        if (last != row) {
            list.set(row.index, last);
            last.index = row.index;
        }
    }

    /// Adds an event if a row has changed since it was last published.
    void publish(Row row) {
        ClusterNode before = row.published();
        ClusterNode now = row.node();
        if (now.equals(before)) {
            return;
        }
        if (before == null) {
            events.add(new ClusterEvent.Joined(epoch(), now));
        } else if (before.incarnation() != now.incarnation()) {
            events.add(new ClusterEvent.Restarted(epoch(), now, before));
        } else if (before.state() != now.state()) {
            events.add(new ClusterEvent.StateChanged(epoch(), now, before.state()));
        } else {
            events.add(new ClusterEvent.FactsChanged(epoch(), now));
        }
        row.published(now);
    }

    void duplicate(NodeId id, long kept, long refused) {
        events.add(new ClusterEvent.DuplicateId(epoch(), id, kept, refused));
    }

    private long epoch() {
        return view.epoch() + 1;
    }

    /// Publishes the changes since the last call.
    void flush(Effects effects) {
        if (!events.isEmpty()) {
            List<ClusterEvent> batch = List.copyOf(events);
            view = view.after(batch);
            events.clear(); // last, so that they stay for the next call if there is no memory for the view
            effects.changed(view, batch);
        }
    }

    /// Draws different neighbours at random, without one of them.
    ///
    /// @param count the maximum number of nodes
    /// @param except a node to exclude; null for none
    List<Row> draw(int count, @Nullable Row except) {
        List<Row> drawn = new ArrayList<>(count);
        List<Row> neighbours = neighbours();
        int wanted = Math.min(count, neighbours.size() - (except != null && isAmong(neighbours, except) ? 1 : 0));
        while (drawn.size() < wanted) {
            Row row = neighbours.get(random.nextInt(neighbours.size()));
            if (row != except && !drawn.contains(row)) {
                drawn.add(row);
            }
        }
        return drawn;
    }

    /// The limit is not asked again, as another thread may have changed its answer.
    private boolean isAmong(List<Row> neighbours, Row row) {
        return isNeighbour == null ? row.status().isPresent() && row != self : neighbours.contains(row);
    }

    /// Draws different neighbours at random that are not suspected. Returns fewer if most nodes
    /// are suspected.
    List<Row> drawTrusted(int count) {
        List<Row> drawn = new ArrayList<>(count);
        List<Row> neighbours = neighbours();
        for (int tries = neighbours.isEmpty() ? 0 : 4 * count; tries > 0 && drawn.size() < count; tries--) {
            Row row = neighbours.get(random.nextInt(neighbours.size()));
            if (row.status() == Status.ALIVE && !drawn.contains(row)) {
                drawn.add(row);
            }
        }
        return drawn;
    }

    /// Draws a dead node at random; there must be one.
    Row drawDead() {
        return dead.get(random.nextInt(dead.size()));
    }
}
