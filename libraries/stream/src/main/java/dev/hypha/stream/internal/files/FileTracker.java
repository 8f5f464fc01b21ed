package dev.hypha.stream.internal.files;

import dev.hypha.stream.spi.Source;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides from each listing which files are this worker's, and where each of them continues.
final class FileTracker<T> {
    /// A file without a cursor. It is not opened again until it changes, or a mark of its group loses its file.
    ///
    /// @param group empty if it has no head yet
    private record Other(FileStat seen, Optional<Integer> group) {}

    /// The order in which files without a cursor are examined.
    private enum Pass {
        /// Files claim their marks, the largest first. Copies wait, so that they do not take the mark of a
        /// third file.
        ORIGINALS,
        /// The other wanted files claim a mark, or begin.
        WANTED,
        /// The remaining marks may belong to files that were rotated to other names.
        UNWANTED
    }

    private final FileSettings settings;
    private final FileFormat<T> format;
    private final Source.Context<T> context;
    private final Map<Object, Cursor<T>> cursors = new LinkedHashMap<>();
    private final Map<Object, Other> others = new HashMap<>();
    private final UnclaimedMarks unclaimed = new UnclaimedMarks();
    private final CopyDetector copies = new CopyDetector();
    private Optional<String> undecided = Optional.empty();

    FileTracker(FileSettings settings, FileFormat<T> format, Source.Context<T> context, long now) {
        this.settings = settings;
        this.format = format;
        this.context = context;
        context.positions().stream()
                .flatMap(position -> Mark.read(position).stream())
                .filter(mark -> Mark.isOwned(mark.group(), context))
                .forEach(mark -> unclaimed.add(mark, "a file of " + settings.path(), now));
    }

    /// Takes a listing, and returns the cursors that are new.
    List<Cursor<T>> update(Listing listing, Predicate<Cursor<T>> isListed, long now) throws IOException {
        undecided = Optional.empty();
        copies.beginScan();
        others.values().removeIf(other -> !other.seen.equals(listing.files().get(other.seen.key())));
        for (Cursor<T> cursor : List.copyOf(cursors.values())) {
            FileStat seen = listing.files().get(cursor.seen().key());
            // Under a new name the inode may be another file that begins alike, and has a further mark to claim.
            boolean hasMoved = seen != null
                    && seen.isWanted()
                    && !seen.path().equals(cursor.seen().path());
            if (seen == null || !confirm(cursor, seen) || hasMoved) {
                boolean holdsTime = cursor.hasBacklog() || (cursor.seen().equals(seen) && isListed.test(cursor));
                cursors.remove(cursor.seen().key());
                copies.forget(cursor);
                unclaimed.add(cursor.mark().listed(holdsTime), cursor.seen().name(), now);
            }
        }
        List<Cursor<T>> found = new ArrayList<>();
        for (Pass pass : Pass.values()) {
            if (pass == Pass.WANTED || unclaimed.isSearching()) {
                examine(listing, pass, now, found);
            }
        }
        // A folder that is away for a while must not make the source forget what it has read.
        unclaimed.expire(listing.exists() ? now - CopyDetector.SETTLE_MILLIS : Long.MIN_VALUE);
        if (unclaimed.missesPartition()) {
            undecided = Optional.of("a file has gone, and is looked for under other names");
        }
        return found;
    }

    private boolean confirm(Cursor<T> cursor, FileStat seen) throws IOException {
        if (seen.equals(cursor.seen()) && !cursor.isInDoubt()) {
            return true;
        }
        try (OpenFile file = seen.open()) {
            if (!cursor.continuesIn(file)) {
                return false;
            }
            cursor.confirm(seen);
            copies.touch(cursor);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private void examine(Listing listing, Pass pass, long now, List<Cursor<T>> found) throws IOException {
        boolean wanted = pass != Pass.UNWANTED;
        List<FileStat> unknown = listing.files().values().stream()
                .filter(seen -> seen.isWanted() == wanted && isUnknown(seen))
                .sorted(
                        pass == Pass.ORIGINALS
                                ? Comparator.comparingLong(FileStat::size).reversed()
                                : Comparator.comparing(FileStat::path))
                .toList();
        for (FileStat seen : unknown) {
            try (OpenFile file = seen.open()) {
                adopt(seen, file, pass, now).ifPresent(cursor -> {
                    others.remove(seen.key());
                    cursors.put(seen.key(), cursor);
                    copies.touch(cursor);
                    found.add(cursor);
                });
            } catch (NoSuchFileException e) {
                undecided = Optional.of(seen.name() + " has just moved");
            } catch (AccessDeniedException e) {
                if (wanted) {
                    throw new IOException("this process may not read " + seen.name(), e);
                }
            }
        }
    }

    private boolean isUnknown(FileStat seen) {
        Other other = others.get(seen.key());
        return other == null
                ? !cursors.containsKey(seen.key())
                : other.group.filter(unclaimed::has).isPresent();
    }

    private Optional<Cursor<T>> adopt(FileStat seen, OpenFile file, Pass pass, long now) throws IOException {
        Optional<Head<T>> top = Head.of(file, settings, format);
        Optional<Integer> group = top.map(head -> Mark.groupOf(head.hash()));
        if (group.isPresent() && Mark.isOwned(group.get(), context)) {
            Head<T> head = top.orElseThrow();
            boolean mayClaim =
                    unclaimed.has(group.get()) && !(pass == Pass.ORIGINALS && copies.repeatsAny(head.hash(), file));
            Optional<Mark> mark = mayClaim ? unclaimed.claim(head.hash(), file) : Optional.empty();
            if (mark.isEmpty() && pass == Pass.ORIGINALS) {
                return Optional.empty();
            } else if (mark.isEmpty() && pass == Pass.WANTED) {
                if (settings.follows() && copies.mustWait(seen, head.hash(), file, now)) {
                    undecided = Optional.of(seen.name() + " may be the copy of a file that is being rotated");
                    return Optional.empty();
                }
                int check = Mark.checkOf(head.hash(), file, head.start());
                mark = Optional.of(Mark.at(group.get(), head.start(), check));
            }
            if (mark.isPresent()) {
                return Optional.of(new Cursor<>(seen, head, mark.get(), settings.follows()));
            }
        }
        others.put(seen.key(), new Other(seen, group));
        return Optional.empty();
    }

    Collection<Cursor<T>> cursors() {
        return cursors.values();
    }

    boolean has(Cursor<T> cursor) {
        return cursor.equals(cursors.get(cursor.seen().key()));
    }

    boolean isCopied(Cursor<T> cursor) {
        return copies.isCopied(cursor);
    }

    /// The wanted files that have no line of data yet.
    Stream<FileStat> empty() {
        return others.values().stream()
                .filter(other -> other.group.isEmpty())
                .map(Other::seen)
                .filter(FileStat::isWanted);
    }

    /// Why there may be events that no cursor reads yet.
    Optional<String> undecided() {
        return undecided;
    }

    byte[] position(Predicate<Cursor<T>> isListed) {
        return Mark.write(Stream.concat(
                unclaimed.marks(),
                cursors().stream().map(cursor -> cursor.mark().listed(isListed.test(cursor)))));
    }
}
