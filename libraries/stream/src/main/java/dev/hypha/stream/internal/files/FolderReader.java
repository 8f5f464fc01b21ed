package dev.hypha.stream.internal.files;

import dev.hypha.stream.StreamException;
import dev.hypha.stream.spi.Source;
import dev.hypha.stream.spi.Source.Supply;
import dev.hypha.text.internal.FileChoice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One worker's share of the files of a source. It decides when the folder is listed, and which files are partitions:
/// the engine visits and stores each of those, so their number is bounded.
public final class FolderReader<T> implements Source.Reader<T> {
    private static final int LISTED_MAX = 512;

    /// So many files stay partitions when they are silent, so that explanations can name them.
    private static final int SILENT_MAX = 32;

    /// So many files are kept open, those that had lines last.
    private static final int OPEN_MAX = 32;

    private static final long OPEN_LINE_MILLIS = 30_000;

    /// A folder up to this size is listed in each round.
    private static final int SMALL_FOLDER = 100;

    /// A larger one is listed after a pause of a millisecond for so many files.
    private static final int FILES_PER_MILLI = 10;

    private final FileSettings settings;
    private final FileChoice choice;
    private final Source.Context<T> context;
    private final LongSupplier millis;
    private final FileTracker<T> tracker;
    private final Warnings warnings;
    /// The files whose last line has been named in a warning.
    private final Set<Cursor<T>> unfinished = new HashSet<>();

    /// The partitions, with the time of their last backlog; the longest silent one is first.
    private final Map<Cursor<T>, Long> listed = new LinkedHashMap<>();

    private final SequencedSet<Cursor<T>> waiting = new LinkedHashSet<>();
    private List<String> empty = List.of();
    private List<String> emptyBefore = List.of();
    private Listing listing;
    private long scannedAt;
    private boolean hasNamedSubfolder;

    /// Lists the files for the first time.
    ///
    /// @param millis a clock that never goes back
    /// @param log receives what the source could not know
    public FolderReader(
            FileSettings settings,
            FileFormat<T> format,
            Source.Context<T> context,
            LongSupplier millis,
            Consumer<String> log)
            throws IOException {
        this.settings = settings;
        this.choice = settings.choice();
        this.context = context;
        this.millis = millis;
        warnings = new Warnings(log, millis);
        tracker = new FileTracker<>(settings, format, context, warnings, millis.getAsLong());
        listing = new Listing(settings, choice);
        if (!settings.follows() && !listing.exists()) {
            throw new StreamException(
                    StreamException.Kind.INPUT,
                    "there is no file or folder " + settings.path().toAbsolutePath()
                            + "; correct the path, which every worker must see");
        }
        if (context.worker() == 0
                && !settings.namesFolders()
                && settings.startAt().isEmpty()
                && listing.files().values().stream().noneMatch(FileStat::isWanted)) {
            listing.unreadFolder()
                    .ifPresent(folder -> warnings.warn(settings.path() + " has no files to read, but folders such as "
                            + folder.getFileName() + "; set the option 'subfolders' to read them"));
        }
        if (context.worker() == 0) {
            warnings.warnOf(listing.logs());
            if ((!settings.startAt().isEmpty() || choice.folders() == FileChoice.Folders.BY_PATTERN)
                    && listing.files().values().stream().noneMatch(FileStat::isWanted)) {
                warnings.warn(settings.path() + " has no files to read" + (settings.follows() ? " yet" : "")
                        + "; 'pattern' and 'start-at' apply to the paths below it");
            }
        }
        takeListing();
    }

    @Override
    public List<Source.Partition<T>> partitions() throws IOException {
        // Sizes are taken before the listing: a copy that it does not show will have at least these bytes.
        Map<Cursor<T>, Long> sizes = new HashMap<>();
        for (Cursor<T> cursor : listed.keySet()) {
            cursor.currentSize().ifPresent(size -> sizes.put(cursor, size));
        }
        boolean isDue = isScanDue();
        if (isDue) {
            listing = new Listing(settings, choice);
            takeListing();
        }
        boolean knowsCopies = isDue || !settings.follows() || listing.isCurrent();
        sizes.forEach((cursor, size) -> {
            cursor.expect(size);
            if (knowsCopies && !tracker.isCopied(cursor)) {
                cursor.allow(size);
            }
        });
        rotate(millis.getAsLong());
        List<Source.Partition<T>> all = new ArrayList<>(listed.keySet());
        // A file that has got its first line stays for one more scan, by which its owner has seen that line too.
        Stream.concat(empty.stream(), emptyBefore.stream())
                .distinct()
                .forEach(name ->
                        all.add(new Placeholder<>(name, name + " (it has no whole line of data)", Supply.CAUGHT_UP)));
        delay().ifPresent(why -> all.add(new Placeholder<>(
                "waiting " + context.worker(), settings.path() + " (" + why + ")", Supply.UNAVAILABLE)));
        return all;
    }

    private boolean isScanDue() {
        if (!settings.follows()) {
            return tracker.undecided().isPresent() || listed.keySet().stream().anyMatch(Cursor::isInDoubt);
        }
        int files = listing.files().size();
        return files <= SMALL_FOLDER || millis.getAsLong() - scannedAt >= files / FILES_PER_MILLI;
    }

    /// Beside files of its own, a folder such as `state=done` is often no part of the input.
    private void warnOfSubfolder() {
        if (hasNamedSubfolder || context.worker() != 0 || settings.namesFolders() || !listing.hasSubfolders()) {
            return;
        }
        Map<Boolean, List<String>> files = listing.files().values().stream()
                .filter(FileStat::isWanted)
                .map(FileStat::below)
                .collect(Collectors.partitioningBy(name -> name.contains("/")));
        hasNamedSubfolder = files.values().stream().noneMatch(List::isEmpty);
        if (hasNamedSubfolder) {
            warnings.warn("beside the files of " + settings.path() + ", those of subfolders such as "
                    + files.getOrDefault(true, List.of()).getFirst()
                    + " are read; set the option 'subfolders' to no to leave them out");
        }
    }

    private void takeListing() throws IOException {
        warnOfSubfolder();
        tracker.update(listing, listed::containsKey, millis.getAsLong()).stream()
                .filter(cursor -> cursor.mark().isListed())
                .forEach(waiting::add);
        listed.keySet().removeIf(cursor -> !tracker.has(cursor));
        waiting.removeIf(cursor -> !tracker.has(cursor));
        tracker.cursors().stream()
                .filter(cursor -> cursor.hasBacklog() && !listed.containsKey(cursor))
                .forEach(waiting::add);
        emptyBefore = empty;
        empty = tracker.empty()
                .filter(file -> settings.follows()
                        && context.owns(file.path().getFileName().toString().hashCode()))
                .map(FileStat::name)
                .sorted()
                .limit(SILENT_MAX)
                .toList();
        scannedAt = millis.getAsLong();
    }

    /// Replaces files that have been read by those that wait.
    private void rotate(long now) throws IOException {
        for (Map.Entry<Cursor<T>, Long> each : new LinkedHashMap<>(listed).entrySet()) {
            Cursor<T> cursor = each.getKey();
            boolean isSilent = now - each.getValue() >= context.silence().toMillis();
            if (cursor.hasBacklog()) {
                listed.remove(cursor);
                listed.put(cursor, now);
                unfinished.remove(cursor);
                continue;
            }
            if (cursor.hasOpenLine() && now - each.getValue() >= OPEN_LINE_MILLIS && unfinished.add(cursor)) {
                warnings.warn("the last line of " + cursor.seen().name()
                        + " has no line end, and is not read until it gets one");
            }
            if (!settings.follows() || listed.size() + waiting.size() > (isSilent ? SILENT_MAX : LISTED_MAX)) {
                listed.remove(cursor);
                cursor.close();
            }
        }
        unfinished.retainAll(listed.keySet());
        while (listed.size() < LISTED_MAX && !waiting.isEmpty()) {
            Cursor<T> cursor = waiting.removeFirst();
            listed.put(cursor, now);
            boolean getsSizeNextRound = settings.follows() && listing.files().size() <= SMALL_FOLDER;
            if (!getsSizeNextRound && !tracker.isCopied(cursor)) {
                cursor.allow(cursor.listedSize());
            }
        }
        int closed = listed.size() - OPEN_MAX;
        for (Cursor<T> cursor : listed.keySet()) {
            if (closed-- <= 0) {
                cursor.keepOpen();
            } else if (!cursor.hasBacklog()) {
                cursor.close();
            }
        }
    }

    private Optional<String> delay() {
        if (settings.follows() && !listing.exists()) {
            return Optional.of("there is no such file or folder");
        }
        return waiting.isEmpty() ? tracker.undecided() : Optional.of(waiting.size() + " files wait for their turn");
    }

    @Override
    public boolean isComplete() {
        return !settings.follows() && delay().isEmpty();
    }

    @Override
    public byte[] position() {
        return tracker.position(listed::containsKey, millis.getAsLong());
    }

    @Override
    public void close() throws IOException {
        tracker.close();
    }
}
