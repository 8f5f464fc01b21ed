package dev.hypha.cli.internal.sql;

import dev.hypha.Progress;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.SqlReport;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Runs queries. Their results go to the writers, and all else to the standard error.
final class QueryPrinter {
    private static final int FAILED = 1;
    private static final int INCOMPLETE = 3;
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Sql sql;
    private final Supplier<ResultWriter> writers;
    private final boolean explain;
    private final PrintWriter out;
    private final PrintWriter err;

    /// A note is printed once, so that a shell does not repeat it for each query.
    private final Set<String> noted = new HashSet<>();

    private long shownNanos;

    QueryPrinter(Sql sql, String format, boolean explain, PrintWriter out, PrintWriter err) {
        this.sql = sql;
        this.writers = ResultWriter.format(format, out);
        this.explain = explain;
        this.out = out;
        this.err = err;
    }

    /// Runs one query.
    ///
    /// @return the exit code
    int run(String query, List<String> parameters) throws InterruptedException {
        ResultWriter writer = writers.get();
        shownNanos = System.nanoTime();
        try {
            SqlReport report = sql.reporting(this::show).stream(query, parameters, writer);
            writer.end(report, explain);
            ResultWriter.Unread.check(out, 0);
            print(report);
            return 0;
        } catch (SqlException e) {
            out.flush();
            err.println("hypha: "
                    + String.valueOf(e.getMessage())
                            .lines()
                            .map(QueryPrinter::harmless)
                            .collect(Collectors.joining("\n")));
            return e.kind() == SqlException.Kind.INCOMPLETE ? INCOMPLETE : FAILED;
        } catch (ResultWriter.Unread e) {
            err.println(
                    "hypha: the result was not written to its end, because its reader has gone or its disk is full");
            return FAILED;
        }
    }

    /// Errors quote files and other nodes, which must not control the terminal. Blanks stay, for the mark of a place.
    private static String harmless(String line) {
        return line.replace('\t', ' ').replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }

    private void show(Progress progress) {
        if (!progress.message().isEmpty() && System.nanoTime() - shownNanos >= PROGRESS_NANOS) {
            shownNanos = System.nanoTime();
            err.println("hypha: " + DisplayText.line(progress.message())
                    + (progress.done() > 0 && progress.total() > 0
                            ? ": " + 100 * progress.done() / progress.total() + " %"
                            : ""));
        }
    }

    private void print(SqlReport report) {
        if (explain) {
            Table steps = new Table("NODE", "ROWS", "BYTES", "TIME", "WORK");
            report.steps()
                    .forEach(it -> steps.add(
                            it.node(),
                            Long.toString(it.rows()),
                            Long.toString(it.bytes()),
                            DisplayText.duration(it.time()),
                            it.work().replaceAll("\\s+", " ")));
            err.println();
            steps.print(err);
            err.println(String.format(Locale.ROOT, "%,d bytes moved", report.bytesMoved()));
        }
        report.notes().stream().filter(noted::add).forEach(note -> err.println("hypha: note: " + harmless(note)));
        report.missing().forEach(each -> err.println("hypha: the result is partial: " + harmless(each.text())));
    }
}
