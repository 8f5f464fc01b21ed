package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.internal.ReportDraft;
import dev.hypha.text.internal.FileSet;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Opens tables of this machine, and keeps what it has found until their files change. Thread safe.
public final class LocalTables {
    private static final int KEPT_MAX = 100;

    final ParquetSchemas schemas = new ParquetSchemas();

    private final Supplier<Path> folder;
    private final Map<Key, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);

    /// For each copy of text files, how many queries and slots use it.
    private final Map<Path, Integer> users = new HashMap<>();

    /// Which files of a table are opened. Each kind is kept by itself, so that a small one does not displace all files.
    enum Extent {
        ALL,
        SOME,
        /// Those that only tell which others a query needs.
        SAMPLES
    }

    private record Key(FileTable table, ReadPath path, Extent extent) {}

    private static final class Slot {
        /// Lets one query read the files while others wait for it.
        final ReentrantLock opening = new ReentrantLock();

        @Nullable
        OpenTable latest;

        /// In the slot of all files: whether the latest query has taken its columns from only the needed ones.
        volatile boolean wasDescribedInPart;
    }

    /// Lends a session that is not restricted yet, the same one each time.
    @FunctionalInterface
    public interface Sessions {
        Session get() throws InterruptedException;
    }

    /// A table whose copies stay until this is closed.
    public final class Lease implements AutoCloseable {
        private final OpenTable table;
        private Extent extent = Extent.ALL;
        private Optional<ObjectCopies> downloads = Optional.empty();
        private List<String> notes = List.of();

        /// Whether the files that are left out may have other columns.
        boolean isPart;

        boolean mayGuess;
        Optional<String> guess = Optional.empty();

        private Lease(OpenTable table) {
            this.table = table;
            count(table, 1);
        }

        /// Those of the table, with the notes on the choice of its files.
        public TableFacts facts() {
            TableFacts own = table.facts(isPart);
            return new TableFacts(
                    own.stored(),
                    own.texts(),
                    own.appended(),
                    Stream.of(notes.stream(), guess.stream(), own.notes().stream())
                            .flatMap(each -> each)
                            .toList());
        }

        /// Whether a query that fails with these columns could get others from only the partitions that it needs.
        public boolean mayGuess() {
            return mayGuess;
        }

        /// The note on what has been guessed from some partitions.
        public Optional<String> guess() {
            return guess;
        }

        public OpenTable table() {
            return table;
        }

        @Override
        public void close() {
            count(table, -1);
            downloads.ifPresent(ObjectCopies::close);
        }
    }

    public LocalTables(Supplier<Path> folder) {
        this.folder = folder;
    }

    /// Opens a table as its files are now.
    ///
    /// @param sessions is asked only if files must be read, and before any lock is taken
    /// @throws SqlException if a file cannot be read
    public Lease open(FileTable table, Demand demand, Sessions sessions) throws InterruptedException {
        try {
            TableFiles files = new TableFiles(table);
            Optional<Partitions> partitions =
                    demand.query().isPresent() && (files.mayBePruned() || files.hasLogToCheck())
                            ? Partitions.of(
                                    files,
                                    demand.query().get(),
                                    sessions,
                                    (variant, samples) -> columnsOf(variant, samples, demand.use(), sessions))
                            : Optional.empty();
            List<String> notes = files.notes();
            if (files.hasLogToCheck()) {
                checkLogs(files, partitions, demand);
                notes.addAll(files.listed.notesOnLogs());
            }
            Lease lease = partitions.isPresent() && files.mayBePruned()
                    ? new Pruning(this, files, partitions.get(), demand, sessions.get()).open()
                    : fetch(files.table, Extent.ALL, files.all(files.listed), demand.use(), sessions, Pace.none());
            lease.notes = notes;
            if (!demand.hasTypes()) {
                slotOf(new Key(files.table, ReadPath.current(), Extent.ALL)).wasDescribedInPart = lease.isPart;
            }
            return lease;
        } catch (FileSet.Refusal e) {
            throw SqlException.Kind.FILE.because(String.valueOf(e.getMessage()));
        } catch (NoSuchFileException e) {
            throw SqlException.Kind.FILE.because(
                    "the table " + table.name() + " has no files: " + e.getFile() + " does not exist");
        } catch (IOException | IllegalArgumentException e) { // the second for a wrong pattern or path
            throw unreadable(table, e);
        }
    }

    /// Only the files that give rows matter. Without a query, the fragments that follow are checked.
    private static void checkLogs(TableFiles files, Optional<Partitions> partitions, Demand demand)
            throws IOException, InterruptedException {
        if (partitions.isPresent()) {
            partitions.get().listing().checkLogs(partitions.get().needed());
        } else if (demand.query().isPresent()) {
            files.listed.checkLogs(_ -> true);
        }
    }

    boolean wasDescribedInPart(FileTable table) {
        return slotOf(new Key(table, ReadPath.current(), Extent.ALL)).wasDescribedInPart;
    }

    /// The files of other nodes may have given a column another type than these have.
    private List<TableColumn> columnsOf(FileTable table, List<ListedFile> samples, ColumnUse use, Sessions sessions)
            throws IOException, InterruptedException {
        try (Lease lease =
                fetch(table, Extent.SAMPLES, samples, ColumnUse.of(Optional.of(Set.of())), sessions, Pace.none())) {
            Map<String, String> decided = use.types();
            return TableTypes.decide(
                            sessions.get(), List.of(lease.facts()), _ -> false, new DateColumns(), new ReportDraft())
                    .stream()
                    .map(each ->
                            new TableColumn(each.name(), decided.getOrDefault(each.key(), each.type()), each.guessed()))
                    .toList();
        }
    }

    Lease fetch(FileTable table, Extent extent, List<ListedFile> files, ColumnUse use, Sessions sessions, Pace pace)
            throws IOException, InterruptedException {
        ObjectCopies copies = ListedFile.copies(files);
        try {
            Lease lease =
                    open(new Key(table, ReadPath.current(), extent), DataFile.of(files, copies), use, sessions, pace);
            lease.extent = extent;
            lease.downloads = Optional.of(copies);
            return lease;
        } catch (Throwable e) {
            copies.close();
            throw e;
        }
    }

    /// Opens the same files again, now that the types of the query's columns are known.
    ///
    /// @param described must stay open as long as the result
    public Lease reopen(FileTable table, Lease described, ColumnUse use, Session session) throws InterruptedException {
        try {
            return described.table.serves(use, ReadPath.current())
                    ? new Lease(described.table)
                    : open(
                            new Key(described.table.definition(), ReadPath.current(), described.extent),
                            described.table.files(),
                            use,
                            () -> session,
                            Pace.none());
        } catch (IOException e) {
            throw unreadable(table, e);
        }
    }

    private static SqlException unreadable(FileTable table, Exception cause) {
        return SqlException.Kind.FILE.because(
                "the files of the table " + table.name() + " at " + table.path() + " cannot be read: " + cause);
    }

    private Lease open(Key key, List<DataFile> files, ColumnUse use, Sessions sessions, Pace pace)
            throws IOException, InterruptedException {
        Slot slot = slotOf(key);
        Optional<Lease> known = ifServing(slot, files, use, key.path);
        return known.isPresent() ? known.get() : read(slot, key, files, use, sessions.get(), pace);
    }

    private Lease read(Slot slot, Key key, List<DataFile> files, ColumnUse use, Session session, Pace pace)
            throws IOException, InterruptedException {
        while (!slot.opening.tryLock(session.deadline().remaining().toNanos(), TimeUnit.NANOSECONDS)) {
            // The next round finds that the deadline has passed.
        }
        List<Path> made = new ArrayList<>();
        try {
            Optional<Lease> known = ifServing(slot, files, use, key.path);
            if (known.isPresent()) {
                return known.get();
            }
            TextReading reading = new TextReading(session, key.table, key.path, use, () -> {
                made.add(folder.get().resolve("copy-" + UUID.randomUUID() + ".parquet"));
                return made.getLast();
            });
            try (Lease earlier = latest(slot).orElse(null)) {
                return keep(
                        slot, OpenTable.of(reading, files, earlier == null ? List.of() : earlier.table.texts(), pace));
            }
        } finally {
            slot.opening.unlock();
            made.forEach(this::deleteIfUnused);
        }
    }

    private synchronized Slot slotOf(Key key) {
        Slot slot = slots.computeIfAbsent(key, _ -> new Slot());
        if (slots.size() > KEPT_MAX) {
            Slot eldest = slots.remove(slots.keySet().iterator().next());
            replace(Objects.requireNonNull(eldest), null);
        }
        return slot;
    }

    private synchronized Optional<Lease> latest(Slot slot) {
        return Optional.ofNullable(slot.latest).map(Lease::new);
    }

    private synchronized Optional<Lease> ifServing(Slot slot, List<DataFile> files, ColumnUse use, ReadPath path) {
        return Optional.ofNullable(slot.latest)
                .filter(table -> table.standsFor(files) && table.serves(use, path))
                .map(Lease::new);
    }

    private synchronized Lease keep(Slot slot, OpenTable table) {
        Lease lease = new Lease(table);
        if (slots.containsValue(slot)) {
            count(table, 1);
            replace(slot, table);
        }
        return lease;
    }

    private void replace(Slot slot, @Nullable OpenTable table) {
        if (slot.latest != null) {
            count(slot.latest, -1);
        }
        slot.latest = table;
    }

    private synchronized void count(OpenTable table, int change) {
        for (Path each : table.texts().stream().flatMap(TextSource::ownPaths).toList()) {
            users.merge(each, change, Integer::sum);
            users.remove(each, 0);
            deleteIfUnused(each);
        }
    }

    private synchronized void deleteIfUnused(Path copy) {
        try {
            if (!users.containsKey(copy)) {
                Files.deleteIfExists(copy);
            }
        } catch (IOException e) {
            // It goes with the folder.
        }
    }
}
