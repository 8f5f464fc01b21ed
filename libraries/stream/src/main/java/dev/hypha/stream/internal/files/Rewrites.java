package dev.hypha.stream.internal.files;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Decides about a file that has the name and the head of a known one, but not its bytes at the mark. It may be an
/// upload that is on its way, an edited version, or a log that begins with the same line.
final class Rewrites {
    private static final long UPLOAD_MILLIS = 60_000;
    private static final long SEARCH_MILLIS = 1000;
    /// How far an edit may have moved the mark.
    private static final long SHIFT_MAX = 64 << 20;

    private static final int CHUNK = 1 << 20;

    private record Search(long size, long at) {}

    private final Growth growth;
    private final Warnings warnings;
    private final boolean follows;
    /// The last search in each file that waits.
    private final Map<Object, Search> searches = new HashMap<>();

    Rewrites(Growth growth, Warnings warnings, boolean follows) {
        this.growth = growth;
        this.warnings = warnings;
        this.follows = follows;
    }

    /// Forgets the files that no longer wait. Called after [Growth#beginScan].
    void beginScan() {
        searches.keySet().removeIf(key -> !growth.isFollowing(key));
    }

    /// Returns nothing if the file is to be read as a new one.
    Optional<Start> decide(FileStat seen, OpenFile file, Head<?> head, Mark known, long now) throws IOException {
        long size = file.size();
        int early = Mark.earlyOf(head, file, size);
        boolean isComparable = early != 0 && known.details().early() != 0;
        boolean isSame = isComparable && early == known.details().early();
        boolean isShorter = size < known.offset();
        boolean waits = follows
                && ((isSame && isShorter)
                        ? !growth.isSilent(seen, UPLOAD_MILLIS)
                        : (isSame || (isShorter && !isComparable)) && !growth.hasSettled(seen));
        // Only a file that waits may skip the search: any other verdict is final.
        if (!known.isShort() && (!waits || isSearchDue(seen, size, now))) {
            searches.put(seen.key(), new Search(size, now));
            OptionalLong moved = search(file, head, known);
            if (moved.isPresent()) {
                warnings.warn(
                        seen.name()
                                + " was edited above the lines that were read last; the job continues below them, and does not read the changes");
                return Optional.of(new Start.At(Mark.at(head, seen.id(), file, moved.getAsLong())));
            }
        }
        if (waits) {
            return Optional.of(new Start.Later("begins like its earlier version, and may still be on its way"));
        } else if (!isSame) {
            if (known.details().goneHours() > 0) { // of a fresh mark, the tracker warns unless a copy claims it
                warnings.warn(seen.name() + " begins like an earlier file of that name, and is read as a new one");
            }
            return Optional.empty();
        } else if (isShorter) {
            warnings.warn(seen.name() + " is a shorter version of a file that was read up to byte " + known.offset()
                    + ", and is not read until it is as long; give it another name to read all its lines");
            return Optional.of(new Start.Not());
        }
        return Optional.of(
                new Start.At(
                        known,
                        Optional.of(
                                "it was edited near byte " + known.offset()
                                        + ", up to which it had been read, so the job cannot know which lines are new; undo that edit, or give it another name to read all its lines again")));
    }

    private boolean isSearchDue(FileStat seen, long size, long now) {
        Search last = searches.get(seen.key());
        return last == null || (last.size != size && now - last.at >= SEARCH_MILLIS);
    }

    /// The start of a line before which the file has the marked bytes; of several, the nearest to the mark.
    private static OptionalLong search(OpenFile file, Head<?> head, Mark known) throws IOException {
        OptionalLong nearest = OptionalLong.empty();
        int width = head.lines().width;
        long end = Math.min(file.size(), known.offset() + SHIFT_MAX);
        for (long from = Math.max(0, known.offset() - SHIFT_MAX) / width * width; from < end; from += CHUNK) {
            byte[] bytes = file.read(from, Math.min(end, from + CHUNK + Mark.SPAN));
            for (int at = head.lines().end(bytes, Math.min(bytes.length, Mark.SPAN), bytes.length);
                    at < bytes.length;
                    at = head.lines().end(bytes, at + width, bytes.length)) {
                long offset = from + at + width;
                if (Mark.checkOf(head.hash(), bytes, at + width) == known.check()
                        && (nearest.isEmpty()
                                || Math.abs(offset - known.offset())
                                        < Math.abs(nearest.getAsLong() - known.offset()))) {
                    nearest = OptionalLong.of(offset);
                }
            }
        }
        return nearest;
    }
}
