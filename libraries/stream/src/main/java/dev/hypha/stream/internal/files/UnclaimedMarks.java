package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The marks that have no file at present: all of them after a restore, and later those of files that were truncated,
/// replaced or deleted. Each can be claimed by one file that has the marked bytes.
///
/// For some seconds a mark is fresh, and any such file may be its rotated copy. After that it is gone, and only waits
/// for a file with its inode, its name, or a name that was made from it.
final class UnclaimedMarks {
    /// A listing can miss a file that is being renamed, so a mark is fresh for several.
    private static final int SCANS = 3;

    private static final long HOUR_MILLIS = 3_600_000;
    private static final int GONE_HOURS_MAX = 7 * 24;
    private static final int GONE_MAX = 100_000;
    /// Any number of files may have the same bytes, and then it does not matter which mark each gets.
    private static final int EQUAL_MAX = 100;

    /// Compared by identity, as marks may be equal.
    private static final class Entry {
        final Mark mark;
        final String file;
        final long scan;
        final long since;

        Entry(Mark mark, String file, long scan, long since) {
            this.mark = mark;
            this.file = file;
            this.scan = scan;
            this.since = since;
        }
    }

    private record Key(int group, boolean isName, int hash) {
        static List<Key> of(int group, FileId id) {
            return List.of(new Key(group, true, id.name()), new Key(group, false, id.inode()));
        }
    }

    /// Is told of a mark that is no longer fresh.
    interface Expiry {
        /// Returns whether to remember it.
        boolean isGone(Mark mark, String file);
    }

    /// The fresh marks by group, offset and check.
    private final Map<Integer, NavigableMap<Long, Map<Integer, Set<Entry>>>> byContent = new HashMap<>();

    private final Map<Key, Set<Entry>> byId = new HashMap<>();
    private final SequencedSet<Entry> fresh = new LinkedHashSet<>();
    private final SequencedSet<Entry> gone = new LinkedHashSet<>();
    private long scan;

    /// Adds a mark. Those that are gone must come in the order of their age.
    void add(Mark mark, String file, long now) {
        int hours = mark.details().goneHours();
        Entry entry = new Entry(mark, file, scan, now - Math.max(0, hours - 1) * HOUR_MILLIS);
        if (mark.id().isKnown()) {
            Key.of(mark.group(), mark.id())
                    .forEach(key -> byId.computeIfAbsent(key, _ -> new LinkedHashSet<>(2))
                            .add(entry));
        }
        if (hours > 0) {
            gone.add(entry);
        } else {
            fresh.add(entry);
            byContent
                    .computeIfAbsent(mark.group(), _ -> new TreeMap<>())
                    .computeIfAbsent(mark.offset(), _ -> new HashMap<>())
                    .computeIfAbsent(mark.check(), _ -> new LinkedHashSet<>(2))
                    .add(entry);
        }
    }

    private Mark take(Entry entry) {
        Mark mark = entry.mark;
        Key.of(mark.group(), mark.id())
                .forEach(
                        key -> byId.computeIfPresent(key, (_, all) -> all.remove(entry) && all.isEmpty() ? null : all));
        gone.remove(entry);
        if (fresh.remove(entry)) {
            byContent.computeIfPresent(mark.group(), (_, offsets) -> {
                offsets.computeIfPresent(mark.offset(), (_, checks) -> {
                    checks.computeIfPresent(mark.check(), (_, all) -> all.remove(entry) && all.isEmpty() ? null : all);
                    return checks.isEmpty() ? null : checks;
                });
                return offsets.isEmpty() ? null : offsets;
            });
        }
        return mark;
    }

    boolean hasFresh(int group) {
        return byContent.containsKey(group);
    }

    /// Whether a mark is so new that its file may still turn up.
    boolean isSearching() {
        return !fresh.isEmpty() && scan - fresh.getLast().scan < SCANS;
    }

    /// Whether that is true of a file that was holding event time back.
    boolean missesPartition() {
        return fresh.stream().anyMatch(entry -> scan - entry.scan < SCANS && entry.mark.isListed());
    }

    private List<Entry> withId(int group, FileId id) {
        return Key.of(group, id).stream()
                .flatMap(key -> byId.getOrDefault(key, Set.of()).stream())
                .distinct()
                .toList();
    }

    /// Takes the furthest mark that fits a file. If it fits several files, they have the same lines up to there, and it
    /// does not matter which of them gets it.
    ///
    /// @param mayBeCopy whether the file may continue one that had another name and inode
    Optional<Mark> claim(long hash, FileStat seen, OpenFile file, Predicate<Mark> mayBeCopy) throws IOException {
        int group = Mark.groupOf(hash);
        Entry best = null;
        List<Entry> related = new ArrayList<>(withId(group, seen.id()));
        if (!gone.isEmpty()) {
            seen.shorterNames()
                    .forEach(name -> related.addAll(byId.getOrDefault(new Key(group, true, name), Set.of())));
        }
        for (Entry own : related) {
            long offset = own.mark.offset();
            if ((best == null || offset > best.mark.offset())
                    && offset <= file.size()
                    && Mark.checkOf(hash, file, offset) == own.mark.check()) {
                best = own;
            }
        }
        if (hasFresh(group)) {
            var further = byContent
                    .getOrDefault(group, new TreeMap<>())
                    .subMap(best == null ? -1 : best.mark.offset(), false, file.size(), true);
            for (var each : further.descendingMap().entrySet()) {
                Optional<Entry> fitting =
                        each.getValue().getOrDefault(Mark.checkOf(hash, file, each.getKey()), Set.of()).stream()
                                .limit(EQUAL_MAX)
                                .filter(entry -> mayBeCopy.test(entry.mark))
                                .findFirst();
                if (fitting.isPresent()) {
                    return fitting.map(this::take);
                }
            }
        }
        return Optional.ofNullable(best).map(this::take);
    }

    /// Takes the mark of a compressed file that has been read to its end, without unpacking it.
    Optional<Mark> claimPacked(int group, FileStat file) {
        return withId(group, file.id()).stream()
                .filter(entry -> entry.mark.details().packed() == Mark.Details.hashOf(file.size())
                        && entry.mark.id().inode() == file.id().inode())
                .findFirst()
                .map(this::take);
    }

    /// The latest mark of a file that had the same name and head.
    Optional<Mark> namesake(int group, FileId id) {
        return byId.getOrDefault(new Key(group, true, id.name()), Set.of()).stream()
                .reduce((_, later) -> later)
                .map(entry -> entry.mark);
    }

    /// Removes the result of [#namesake].
    void remove(Mark namesake) {
        withId(namesake.group(), namesake.id()).stream()
                .filter(entry -> entry.mark.equals(namesake))
                .findFirst()
                .ifPresent(this::take);
    }

    /// Ends a scan.
    ///
    /// @param ages false while the folder is away, which must not make the source forget what it has read
    void endScan(long now, boolean ages, Expiry expiry) {
        scan++;
        while (ages
                && !fresh.isEmpty()
                && scan - fresh.getFirst().scan >= SCANS
                && now - fresh.getFirst().since >= Growth.SETTLE_MILLIS) {
            String file = fresh.getFirst().file;
            Mark mark = take(fresh.getFirst());
            if (expiry.isGone(mark, file) && mark.id().isKnown()) {
                add(mark.listed(false).goneFor(1), file, now);
            }
        }
        while (!gone.isEmpty()
                && (gone.size() > GONE_MAX || (ages && hoursOf(gone.getFirst(), now) > GONE_HOURS_MAX))) {
            take(gone.getFirst());
        }
    }

    private static int hoursOf(Entry entry, long now) {
        return (int) Math.min(GONE_HOURS_MAX + 1, 1 + (now - entry.since) / HOUR_MILLIS);
    }

    Stream<Mark> marks(long now) {
        return Stream.concat(
                fresh.stream().map(entry -> entry.mark),
                gone.stream().map(entry -> entry.mark.goneFor(hoursOf(entry, now))));
    }
}
