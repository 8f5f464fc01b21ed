package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Progress;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.plan.Fragment;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.duckdb.internal.process.Session.Statement;
import dev.hypha.sql.duckdb.internal.process.SqlText;
import dev.hypha.sql.internal.QueryCalls;
import dev.hypha.sql.internal.ReportDraft;
import dev.hypha.sql.internal.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Lets workers run fragments, and brings their results into the session as views. A worker contributes all its parts
/// of a table or none. For one query; not thread safe.
public final class PartFetcher {
    /// How many pieces of one part are on their way at once.
    private static final int WINDOW = 3;

    private static final Duration PROGRESS_PERIOD = Duration.ofMillis(250);

    private final QueryCalls calls;
    private final ReportDraft report;
    private final Session session;
    private final List<Transfer> transfers = new ArrayList<>();

    /// Wakes the query's thread when a call has ended.
    private final Semaphore news = new Semaphore(0);

    public PartFetcher(QueryCalls calls, ReportDraft report, Session session) {
        this.calls = calls;
        this.report = report;
        this.session = session;
    }

    /// Starts a fragment on all holders of its table.
    public void start(ClusterFiles.Spread table, Fragment fragment) {
        table.holders().forEach(node -> transfers.add(new Transfer(table, fragment, node, table.spares())));
    }

    /// Waits for all parts, and creates the view of each fragment.
    public void finish() throws InterruptedException {
        try {
            awaitAll();
        } catch (IOException e) {
            throw SqlException.Kind.TOO_LARGE.because("the rows of other nodes cannot be written to " + session.folder()
                    + " (" + e.getMessage() + "); make room, or set sql.folder");
        }
        Set<List<Object>> failed = new HashSet<>();
        for (Transfer each : transfers) {
            each.failure.ifPresent(why -> {
                report.missing(each.table.name(), each.node, why.message());
                failed.add(List.of(each.table.name(), each.node));
            });
        }
        Map<Fragment, List<Path>> files = new LinkedHashMap<>();
        for (Transfer each : transfers) {
            List<Path> own = files.computeIfAbsent(each.fragment, _ -> new ArrayList<>());
            if (!failed.contains(List.of(each.table.name(), each.node))) {
                own.add(each.file);
            }
        }
        for (Map.Entry<Fragment, List<Path>> each : files.entrySet()) {
            report.requireSome(each.getKey().table(), !each.getValue().isEmpty());
            String columns = each.getKey().columns().stream()
                    .map(it ->
                            "CAST(" + SqlText.name(it.name()) + " AS " + it.type() + ") AS " + SqlText.name(it.name()))
                    .collect(Collectors.joining(", "));
            session.run("CREATE OR REPLACE VIEW " + SqlText.name(each.getKey().view()) + " AS SELECT " + columns
                    + " FROM read_parquet(" + SqlText.files(each.getValue()) + ", hive_partitioning = false)");
        }
    }

    private void awaitAll() throws InterruptedException, IOException {
        List<Transfer> open = new ArrayList<>(transfers);
        while (!open.isEmpty()) {
            boolean unusedNews = news.tryAcquire(PROGRESS_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
            news.drainPermits();
            for (Transfer each : List.copyOf(open)) {
                if (each.advance()) {
                    open.remove(each);
                }
            }
            session.report(new Progress(
                    (long) transfers.size() - open.size(),
                    transfers.size(),
                    String.format(
                            Locale.ROOT,
                            "waiting for %s, %,d MB received",
                            open.stream()
                                    .map(each -> each.node.name())
                                    .distinct()
                                    .collect(Collectors.joining(", ")),
                            transfers.stream().mapToLong(each -> each.received).sum() / 1_000_000)));
        }
    }

    private <R> JoinHandle<R> start(NodeId node, Call<R> call) {
        JoinHandle<R> handle = calls.start(node, call, ClusterFiles.timeForWork(session.deadline()));
        handle.asStage().whenComplete((_, _) -> news.release());
        return handle;
    }

    /// One fragment on one worker.
    private final class Transfer {
        final ClusterFiles.Spread table;
        final Fragment fragment;
        final Path file = session.folder().resolve("part-" + transfers.size() + ".parquet");
        final Deque<NodeId> spares;
        final Deque<JoinHandle<byte[]>> pieces = new ArrayDeque<>();
        final long begunNanos = System.nanoTime();
        NodeId node;
        JoinHandle<FileFunctions.Part> running;
        Optional<Failure> failure = Optional.empty();
        long requested;
        long received;

        Transfer(ClusterFiles.Spread table, Fragment fragment, NodeId node, List<NodeId> spares) {
            this.table = table;
            this.fragment = fragment;
            this.node = node;
            this.spares = new ArrayDeque<>(spares);
            this.running = start(node, callOf(table, fragment));
        }

        private static Call<FileFunctions.Part> callOf(ClusterFiles.Spread table, Fragment fragment) {
            Statement statement = fragment.statement();
            return FileFunctionsCalls.fragment(
                    table.name(), table.columns(), statement.sql(), Values.bytesOf(statement.parameters()));
        }

        /// Handles the calls that have ended, and returns whether the part is complete or has failed.
        boolean advance() throws InterruptedException, IOException {
            if (!running.isDone()) {
                return false;
            }
            return switch (running.outcome()) {
                case Outcome.Success<FileFunctions.Part>(FileFunctions.Part part) -> receive(part);
                case Outcome.Failed<FileFunctions.Part>(var _, var why) -> fail(why);
            };
        }

        private boolean receive(FileFunctions.Part part) throws InterruptedException, IOException {
            if (part.refusal().isPresent()) {
                throw part.refusal().get().from(node);
            } else if (requested == 0) {
                session.requireDisk(part.bytes());
                Files.write(file, part.firstPiece()); // also replaces what a failed worker has sent
                received = part.firstPiece().length;
                requested = received;
            }
            while (!pieces.isEmpty() && pieces.element().isDone()) {
                switch (pieces.remove().outcome()) {
                    case Outcome.Success<byte[]>(byte[] piece) -> {
                        Files.write(file, piece, StandardOpenOption.APPEND);
                        received += piece.length;
                    }
                    case Outcome.Failed<byte[]>(var _, var why) -> {
                        return fail(why);
                    }
                }
            }
            for (; requested < part.bytes() && pieces.size() < WINDOW; requested += part.firstPiece().length) {
                pieces.add(start(node, FileFunctionsCalls.read(part.name(), requested)));
            }
            if (pieces.isEmpty()) {
                report.step(node.name(), fragment.statement().sql(), part.rows(), part.bytes(), begunNanos);
            }
            return pieces.isEmpty();
        }

        /// Begins again on a worker with the same files, if there is one.
        private boolean fail(Failure why) {
            pieces.forEach(JoinHandle::cancel);
            pieces.clear();
            if (spares.isEmpty()) {
                failure = Optional.of(why);
                return true;
            }
            node = spares.remove();
            requested = 0;
            running = start(node, callOf(table, fragment));
            return false;
        }
    }
}
