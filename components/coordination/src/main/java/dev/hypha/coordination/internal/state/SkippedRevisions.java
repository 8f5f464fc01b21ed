package dev.hypha.coordination.internal.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The revisions that [Command.Advance] has skipped. Whoever knows one of them has seen writes that this history lacks:
/// the folders were put back from an older copy.
public final class SkippedRevisions {
    static final int GAPS_MAX = 64;

    private final Deque<Gap> gaps;

    /// The revisions between two that exist.
    public record Gap(long after, long before) {}

    SkippedRevisions(List<Gap> image) {
        gaps = new ArrayDeque<>(image);
    }

    List<Gap> image() {
        return List.copyOf(gaps);
    }

    void add(Gap gap) {
        gaps.add(gap);
        if (gaps.size() > GAPS_MAX) { // joining two costs a watch within them a needless reset, and nothing else
            gaps.addFirst(new Gap(gaps.remove().after(), gaps.remove().before()));
        }
    }

    boolean contains(long revision) {
        return anyAfter(revision) && gaps.stream().anyMatch(gap -> gap.after() < revision && revision < gap.before());
    }

    boolean anyAfter(long revision) {
        return !gaps.isEmpty() && revision < gaps.getLast().before();
    }
}
