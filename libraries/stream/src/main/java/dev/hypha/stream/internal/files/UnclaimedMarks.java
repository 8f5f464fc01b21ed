package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The marks that have no file at present: all of them after a restore, and later those of files that were truncated,
/// replaced or deleted. Each can be claimed by one file that has the marked bytes.
final class UnclaimedMarks {
    /// A listing can miss a file that is being renamed, so a mark outlasts several.
    private static final int SCANS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(UnclaimedMarks.class);

    private record Unclaimed(Mark mark, String file, long scan, long since) {}

    /// By group, offset and checksum, because any number of files may begin alike.
    private final Map<Integer, NavigableMap<Long, Map<Integer, Deque<Unclaimed>>>> marks = new HashMap<>();

    private long scan;

    void add(Mark mark, String file, long now) {
        put(new Unclaimed(mark, file, scan, now));
    }

    private void put(Unclaimed unclaimed) {
        marks.computeIfAbsent(unclaimed.mark.group(), _ -> new TreeMap<>())
                .computeIfAbsent(unclaimed.mark.offset(), _ -> new HashMap<>())
                .computeIfAbsent(unclaimed.mark.check(), _ -> new ArrayDeque<>(1))
                .add(unclaimed);
    }

    boolean has(int group) {
        return marks.containsKey(group);
    }

    /// Whether a mark is so new that its file may still turn up.
    boolean isSearching() {
        return all().anyMatch(unclaimed -> scan - unclaimed.scan < SCANS);
    }

    /// Whether that is true of a file that was holding event time back.
    boolean missesPartition() {
        return all().anyMatch(unclaimed -> scan - unclaimed.scan < SCANS && unclaimed.mark.isListed());
    }

    /// Takes the furthest mark that fits a file. If it fits several files, they have the same lines up to there,
    /// and it does not matter which of them gets it.
    Optional<Mark> claim(long hash, OpenFile file) throws IOException {
        var offsets = marks.getOrDefault(Mark.groupOf(hash), Collections.emptyNavigableMap());
        for (var each : offsets.headMap(file.size(), true).descendingMap().entrySet()) {
            Deque<Unclaimed> fitting = each.getValue().get(Mark.checkOf(hash, file, each.getKey()));
            if (fitting != null && !fitting.isEmpty()) {
                return Optional.of(fitting.remove().mark);
            }
        }
        return Optional.empty();
    }

    /// Ends a scan, and forgets the marks that have been unclaimed since before a time.
    void expire(long before) {
        scan++;
        List<Unclaimed> all = all().toList();
        marks.clear();
        for (Unclaimed unclaimed : all) {
            if (scan - unclaimed.scan < SCANS || unclaimed.since > before) {
                put(unclaimed);
            } else if (unclaimed.mark.isListed()) {
                LOG.warn(
                        "{} was removed or overwritten; any lines after byte {} were not read",
                        unclaimed.file,
                        unclaimed.mark.offset());
            }
        }
    }

    Stream<Mark> marks() {
        return all().map(Unclaimed::mark);
    }

    private Stream<Unclaimed> all() {
        return marks.values().stream()
                .flatMap(offsets -> offsets.values().stream())
                .flatMap(checks -> checks.values().stream())
                .flatMap(Deque::stream);
    }
}
