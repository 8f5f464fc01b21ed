package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.spi.internal.ObjectStore;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.files.LocalTables.Extent;
import dev.hypha.sql.duckdb.internal.files.LocalTables.Lease;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.text.internal.ChosenFiles;
import dev.hypha.text.internal.ListedFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Opens a table for a query that needs only some of its partitions. A condition chooses rows, never columns, types or
/// decimal signs, so it takes the first of these ways that is possible:
///
/// 1. The query uses only declared columns: it reads the partitions that it needs.
/// 2. All files are objects of Parquet: it also reads a sample of each schema that their footers show.
/// 3. It reads all files.
/// 4. It guesses from the partitions that it needs, and a note says what. `prune=yes` begins here.
///
/// Used once.
final class Pruning {
    private static final String ONLY_NEEDED = ", only those that the query needs and ";

    private final LocalTables tables;
    private final Partitions partitions;
    private final TableFiles files;
    private final Demand demand;
    private final Session session;
    private final Guesses guesses;

    /// Why the columns cannot come from all files.
    private static final class Obstacle extends Exception {
        private static final long serialVersionUID = 1;

        /// Whether somebody should know of it even if nothing is guessed.
        private final boolean isFailure;

        /// @param reason continues `because`
        Obstacle(String reason, boolean isFailure) {
            super(reason, null, false, false);
            this.isFailure = isFailure;
        }
    }

    Pruning(LocalTables tables, TableFiles files, Partitions partitions, Demand demand, Session session) {
        this.tables = tables;
        this.partitions = partitions;
        this.files = files;
        this.demand = demand;
        this.session = session;
        guesses = new Guesses(files.table, partitions.usedNames(), partitions.keys(), demand.isAlone());
    }

    Lease open() throws IOException, InterruptedException {
        // The rows must come from those files from which the types have come.
        if (demand.hasTypes() && tables.wasDescribedInPart(files.table)) {
            return openNeeded();
        }
        try {
            Lease exact = openExactly();
            exact.mayGuess = true;
            return exact;
        } catch (Obstacle e) {
            return openWithGuesses(e);
        }
    }

    private Lease openExactly() throws Obstacle, IOException, InterruptedException {
        if (demand.failure().isPresent()) {
            throw new Obstacle(
                    "the query fails with all of them (" + demand.failure().get() + ")", true);
        } else if (files.options.prunes().isPresent()) {
            throw new Obstacle("it has the option prune=yes", false);
        } else if (files.listed.hasTooMany()) {
            throw new Obstacle(String.format(Locale.ROOT, "it has more than %,d files", ChosenFiles.FILES_MAX), false);
        }
        try {
            Optional<Lease> some = openByDeclaration();
            some = some.isPresent() ? some : openByFooters();
            return some.isPresent() ? some.get() : openAll();
        } catch (Pace.TooSlow e) {
            throw new Obstacle("reading all would take longer than the query's timeout", false);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            throw unreadable(String.valueOf(e.getMessage()));
        } catch (SqlException e) {
            if (session.isWorking()
                    || (e.kind() != SqlException.Kind.FILE && e.kind() != SqlException.Kind.TOO_LARGE)) {
                throw e;
            }
            throw unreadable(e.reason());
        }
    }

    private static Obstacle unreadable(String why) {
        return new Obstacle("not all can be read (" + ObjectCopies.withObjects(why) + ")", true);
    }

    private Optional<Lease> openByDeclaration() throws IOException, InterruptedException {
        if (demand.hasTypes()
                || !guesses.areDeclared()
                || files.listed.files().stream().anyMatch(TableFiles::isNamedAsParquet)) {
            return Optional.empty();
        }
        Lease needed = openNeeded();
        if (guesses.areSettledBy(needed.table().facts(false))) {
            return Optional.of(needed);
        }
        needed.close();
        return Optional.empty();
    }

    private Optional<Lease> openByFooters() throws IOException, InterruptedException {
        Optional<List<List<ListedFile>>> groups =
                tables.schemas.groups(files.listed.files(), Pace.until(session.deadline()));
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        List<ListedFile> samples = partitions.samplesOf(groups.get());
        return Optional.of(fetch(Extent.SOME, partitions.neededFiles(samples), Pace.none()));
    }

    private Lease openAll() throws Obstacle, IOException, InterruptedException {
        List<ListedFile> all = files.listed.files();
        long bytes = all.stream()
                .mapToLong(each ->
                        each instanceof ListedFile.Stored it ? it.object().size() : 0)
                .sum();
        if (bytes > 0) {
            if (bytes > ObjectStore.get().copiedBytesMax()) {
                throw new Obstacle(
                        String.format(Locale.ROOT, "its %,d bytes are more than s3.cache-bytes", bytes), false);
            }
            download(all);
        }
        return fetch(Extent.ALL, all, Pace.until(session.deadline()));
    }

    /// Leaves half of the time for the rest. What has arrived stays in the cache, so a later query gets further.
    private void download(List<ListedFile> all) throws IOException, InterruptedException {
        FutureTask<Boolean> download = new FutureTask<>(() -> {
            ListedFile.copies(all).close();
            return true;
        });
        Thread.ofVirtual().name("hypha-sql-download").start(download);
        try {
            var _ = download.get(session.deadline().remaining().toNanos() / 2, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new Pace.TooSlow();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            download.cancel(true);
        }
    }

    private Lease openWithGuesses(Obstacle obstacle) throws IOException, InterruptedException {
        Lease lease = openNeeded();
        if (!partitions.leavesOutFiles()) {
            return lease;
        }
        List<String> guessed = guesses.of(lease.facts());
        if (!guessed.isEmpty() || obstacle.isFailure) {
            lease.guess = Optional.of("of the files of " + files.table.name() + ONLY_NEEDED
                    + partitions.samples().getFirst() + " are read, because " + obstacle.getMessage()
                    + (guessed.isEmpty() ? "" : "; guessed from these: " + String.join(", and ", guessed))
                    + "; the option prune=no reads all files, or fails");
        }
        return lease;
    }

    /// Finds that note among those that a worker has sent.
    static boolean isNoteOnGuess(String note) {
        return note.contains(ONLY_NEEDED);
    }

    private Lease openNeeded() throws IOException, InterruptedException {
        Lease lease = fetch(Extent.SOME, partitions.neededFiles(partitions.samples()), Pace.none());
        lease.isPart = true;
        return lease;
    }

    private Lease fetch(Extent extent, List<ListedFile> chosen, Pace pace) throws IOException, InterruptedException {
        return tables.fetch(files.table, extent, chosen, demand.use(), () -> session, pace);
    }
}
