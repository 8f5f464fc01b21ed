package dev.hypha.core.internal.scheduling;

import org.jspecify.annotations.Nullable;

/// Counts the calls of a function that keep their turns while they wait for children, by their depth. Guarded by the
/// [ConcurrencyLimit].
///
/// A parent holds back only calls of its own depth and above. Those below may be what it waits for. So the deepest
/// call that waits is held only by parents whose descendants all run, and no tree blocks itself or another one.
final class WaitingParents {
    /// The parents of one depth. The levels are linked, so that a parent needs no memory to leave.
    static final class Level {
        private final int depth;
        private int parents;
        private @Nullable Level above;
        private @Nullable Level below;

        private Level(int depth) {
            this.depth = depth;
        }
    }

    private @Nullable Level deepest;
    private int size;

    void add(Ticket<?> ticket) {
        if (ticket.level == null) {
            Level level = levelOf(ticket.place.depth());
            level.parents++;
            size++;
            ticket.level = level;
        }
    }

    private Level levelOf(int depth) {
        @Nullable Level below = null;
        @Nullable Level above = deepest;
        while (above != null && above.depth > depth) {
            below = above;
            above = above.above;
        }
        if (above != null && above.depth == depth) {
            return above;
        }
        Level level = new Level(depth);
        link(above, level);
        link(level, below);
        return level;
    }

    private void link(@Nullable Level above, @Nullable Level below) {
        if (above != null) {
            above.below = below;
        }
        if (below != null) {
            below.above = above;
        } else {
            deepest = above;
        }
    }

    void remove(Ticket<?> ticket) {
        @Nullable Level level = ticket.level;
        if (level != null) {
            ticket.level = null;
            size--;
            if (--level.parents == 0) {
                link(level.above, level.below);
            }
        }
    }

    int size() {
        return size;
    }

    /// The number of parents at a depth or below it.
    ///
    /// @param enough where it may stop counting, so that a long chain of calls takes no longer
    int from(int depth, long enough) {
        if (depth == 0) {
            return size;
        }
        int count = 0;
        for (@Nullable Level each = deepest; each != null && each.depth >= depth && count < enough; each = each.above) {
            count += each.parents;
        }
        return count;
    }
}
