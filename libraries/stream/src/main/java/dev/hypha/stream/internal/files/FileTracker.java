package dev.hypha.stream.internal.files;

import dev.hypha.stream.internal.files.Starts.Pass;
import dev.hypha.stream.spi.Source;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides from each listing which files are this worker's, and keeps a [Cursor] for each.
final class FileTracker<T> implements Closeable {
    /// Up to this offset, a file that grows is also searched for edits, at most once in so many milliseconds.
    private static final long SMALL_FILE = 1 << 20;

    private static final long VERIFY_MILLIS = 10_000;

    /// A file without a cursor. It is not opened again until it changes, or a mark of its group loses its file.
    ///
    /// @param group empty if it has no head yet
    private record Other(FileStat seen, Optional<Integer> group) {}

    private final FileSettings settings;
    private final FileFormat<T> format;
    private final Source.Context<T> context;
    private final Warnings warnings;
    private final Map<Object, Cursor<T>> cursors = new LinkedHashMap<>();
    /// The cursors whose files have left the folder, and are still read through their open handles.
    private final Set<Cursor<T>> leaving = new LinkedHashSet<>();

    /// The heads of those that this scan has released. Their marks wait for the first pass of the next one.
    private final Set<Long> released = new HashSet<>();

    private final Map<Object, Other> others = new HashMap<>();
    private final UnclaimedMarks unclaimed = new UnclaimedMarks();
    private final CopyDetector copies = new CopyDetector();
    private final ReadAhead<T> ahead = new ReadAhead<>();
    private final Starts starts;
    private final SetAsideFiles setAside = new SetAsideFiles();
    private Optional<String> undecided = Optional.empty();

    FileTracker(FileSettings settings, FileFormat<T> format, Source.Context<T> context, Warnings warnings, long now) {
        this.settings = settings;
        this.format = format;
        this.context = context;
        this.warnings = warnings;
        this.starts = new Starts(settings, unclaimed, copies, warnings);
        List<Mark> marks = context.positions().stream()
                .flatMap(position -> Marks.read(position).stream())
                .toList();
        marks.forEach(setAside::note);
        marks.stream()
                .filter(mark -> Mark.isOwned(mark.group(), context))
                .sorted(Comparator.comparingInt(mark -> -mark.details().goneHours()))
                .forEach(mark -> unclaimed.add(mark, "a file of " + settings.path(), now));
    }

    /// Takes a listing, and returns the cursors that are new.
    List<Cursor<T>> update(Listing listing, Predicate<Cursor<T>> isListed, long now) throws IOException {
        undecided = Optional.empty();
        copies.beginScan();
        released.clear();
        starts.beginScan(now);
        setAside.retain(listing);
        others.values().removeIf(other -> !other.seen.equals(listing.files().get(other.seen.key())));
        for (Cursor<T> cursor : List.copyOf(cursors.values())) {
            FileStat seen = listing.files().get(cursor.seen().key());
            if (seen == null && cursor.followsOutside(now)) {
                leaving.add(cursor);
                copies.forget(cursor);
                continue;
            }
            // Under a new name the inode may be another file that begins alike, and has a further mark to claim.
            boolean hasMoved = seen != null
                    && seen.isWanted()
                    && !seen.path().equals(cursor.seen().path());
            if (seen == null || hasMoved || leaving.contains(cursor) || !confirm(cursor, seen, now)) {
                boolean hasNews = seen != null && (seen.size() != cursor.seen().size() || isListed.test(cursor));
                release(cursor, cursor.hasBacklog() || (hasMoved && hasNews), now);
            }
        }
        List<Cursor<T>> found = new ArrayList<>();
        for (Pass pass : Pass.values()) {
            if (pass == Pass.WANTED || unclaimed.isSearching()) {
                examine(listing, pass, now, found);
            }
        }
        unclaimed.endScan(now, listing.exists(), (mark, file) -> remembers(mark, file, listing));
        if (unclaimed.missesPartition()) {
            undecided = Optional.of("a file has gone, and is looked for under other names");
        }
        return found;
    }

    private void release(Cursor<T> cursor, boolean holdsTime, long now) throws IOException {
        if (leaving.remove(cursor) && cursor.hasOpenLine() && cursor.hasSettledOutside(now)) {
            warnings.warn(cursor.seen().name() + " has gone; its last line had no line end, and was not read");
        }
        cursors.remove(cursor.seen().key());
        copies.forget(cursor);
        cursor.close();
        unclaimed.add(cursor.mark().listed(holdsTime), cursor.seen().name(), now);
    }

    /// Warns of a file that no other one continues. A table that returns to an earlier version must be read again.
    private boolean remembers(Mark mark, String file, Listing listing) {
        if (mark.isListed()) {
            warnings.warn(
                    file + " was removed or overwritten; any lines after byte " + mark.offset() + " were not read");
        } else if (!settings.isTable() && listing.archive().isPresent()) {
            warnings.warn(file + " has gone, perhaps into "
                    + listing.archive().get().name() + ", which streams cannot read; any lines after byte "
                    + mark.offset() + " were not read. Let the rotation use gzip");
        } else if (!settings.isTable() && listing.hasName(mark.id())) {
            warnings.warn(file + " was overwritten after " + mark.offset()
                    + " bytes had been read; if it now has other lines at its top, all its lines are read as new ones");
        }
        return !settings.isTable();
    }

    private boolean confirm(Cursor<T> cursor, FileStat seen, long now) throws IOException {
        if (seen.equals(cursor.seen()) && !cursor.isInDoubt()) {
            return true;
        } else if (cursor.isPacked()) {
            return cursor.confirmPacked(seen);
        }
        try (OpenFile file = seen.open()) {
            if (!(file instanceof PlainFile plain) || !cursor.continuesIn(file)) {
                return false;
            }
            Mark mark = cursor.mark();
            boolean mayBeEdited = seen.size() > cursor.seen().size()
                    ? mark.offset() <= SMALL_FILE && cursor.takesTurn(now, VERIFY_MILLIS)
                    : !seen.modified().equals(cursor.seen().modified());
            if (mayBeEdited || settings.isTable()) {
                mark = starts.verified(seen, file, cursor.head, mark);
            }
            cursor.confirm(seen, plain, mark);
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
                adopt(seen, file, pass, listing, now).ifPresent(cursor -> {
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
                : other.group.filter(unclaimed::hasFresh).isPresent();
    }

    private Optional<Cursor<T>> adopt(FileStat seen, OpenFile file, Pass pass, Listing listing, long now)
            throws IOException {
        Optional<Head<T>> top = Head.of(file, settings, format);
        Optional<Integer> group = top.map(head -> Mark.groupOf(head.hash()));
        Optional<Start> start = Optional.of(new Start.Not());
        if (group.isPresent()
                && Mark.isOwned(group.get(), context)
                && !(file instanceof GzipFile && setAside.has(seen))) {
            start = releaseLeaving(top.orElseThrow(), now)
                    ? starts.of(seen, file, top.orElseThrow(), pass, listing)
                    : Optional.of(new Start.Later("may continue a file that is still being read"));
        }
        switch (start.orElse(null)) {
            case Start.At at -> {
                return Optional.of(
                        new Cursor<>(seen, file, top.orElseThrow(), at, settings.follows(), ahead, warnings));
            }
            case Start.Later(String why) -> {
                others.remove(seen.key());
                undecided = Optional.of(seen.name() + " " + why);
            }
            case Start.Not _ -> others.put(seen.key(), new Other(seen, group));
            case null -> {}
        }
        return Optional.empty();
    }

    /// Frees the marks of the leaving files that have a head, and returns whether files with that head may
    /// claim marks now.
    private boolean releaseLeaving(Head<T> head, long now) throws IOException {
        boolean all = true;
        for (Cursor<T> cursor : List.copyOf(leaving)) {
            if (cursor.head.hash() == head.hash() && cursor.hasBacklog()) {
                all = false;
            } else if (cursor.head.hash() == head.hash()) {
                release(cursor, false, now);
                released.add(head.hash());
            }
        }
        return all && !released.contains(head.hash());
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

    byte[] position(Predicate<Cursor<T>> isListed, long now) {
        return Marks.write(Stream.of(
                        unclaimed.marks(now),
                        setAside.marks().filter(mark -> Mark.isOwned(mark.group(), context)),
                        cursors().stream().map(cursor -> cursor.mark().listed(isListed.test(cursor))))
                .flatMap(marks -> marks));
    }

    @Override
    public void close() throws IOException {
        for (Cursor<T> cursor : cursors.values()) {
            cursor.close();
        }
    }
}
