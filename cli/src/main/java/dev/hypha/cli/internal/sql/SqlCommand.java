package dev.hypha.cli.internal.sql;

import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.TextFiles;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha sql`.
@Command(
        name = "sql",
        description = "Queries the state of a cluster, the files of its nodes, or local files.",
        footer = {
            "",
            "Examples:",
            "  hypha sql \"select function, count(*) from tasks group by function\"",
            "  hypha sql --file sales=sales.csv \"select sum(amount) from sales\"",
            "  hypha sql \"show tables\"",
            "",
            "Without a query it reads queries from the standard input, or is a shell.",
            "Exit code 0: answered, perhaps in part; 1: the query has failed, or no node could be reached; 2: wrong usage;"
                    + " 3: all of a table is missing, or with --strict a part.",
            "docs/sql.md is the guide."
        })
final class SqlCommand extends ClusterCommand {
    @Parameters(arity = "0..1", paramLabel = "QUERY", description = "One SELECT.")
    private @Nullable String query;

    @Option(
            names = {"-f", "--queries"},
            paramLabel = "FILE",
            description = "A file of queries with semicolons between them.")
    private @Nullable Path queries;

    @Option(
            names = "--param",
            paramLabel = "TEXT",
            description = "The value of the next ? in the query; repeat for more.")
    private List<String> parameters = List.of();

    @Mixin
    private FileOptions files = new FileOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description =
                    "table, json, csv, or raw-csv, in which spreadsheets may run texts as formulas (default: table).")
    private String output = "table";

    @Option(names = "--explain", description = "Also show what ran on which node, and the bytes that moved.")
    private boolean explain;

    @Option(
            names = "--strict",
            description = "Fail if a node or another part of a table is missing, instead of only warning.")
    private boolean strict;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "10m",
            description = "How long a query may take (default: ${DEFAULT-VALUE}).")
    private String timeout = "10m";

    @Option(
            names = "--answer-timeout",
            paramLabel = "DURATION",
            defaultValue = "5s",
            description = "How long to wait until a node counts as missing (default: ${DEFAULT-VALUE}).")
    private String answerTimeout = "5s";

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description =
                    "How much memory a query may use here, such as 8g (default: 2 GB, or a third of a smaller machine).")
    private @Nullable String memory;

    @Option(
            names = "--disk",
            paramLabel = "SIZE",
            description = "How much the temporary files of a query may take here (default: 20 GB).")
    private @Nullable String disk;

    private Sql.@Nullable Engine engine;

    SqlCommand(Surroundings surroundings) {
        super(surroundings);
    }

    private static OptionalLong bytes(@Nullable String size) {
        return size == null ? OptionalLong.empty() : OptionalLong.of(MemorySizes.parseBytes(size));
    }

    /// The engine starts while the command connects, because each takes about half a second.
    @Override
    public Integer call() throws InterruptedException {
        if (query != null && queries != null) {
            throw wrong("give a query or --queries, not both");
        }
        try (Sql.Engine started = Sql.startEngine(bytes(memory), bytes(disk))) {
            engine = started;
            Runtime.getRuntime().addShutdownHook(new Thread(started::close, "hypha-sql-stop"));
            // HYPHA_PEERS must not make local files depend on a cluster.
            return hasPeers() && (files.isEmpty() || wasGiven("--peer")) ? super.call() : run(started.local());
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        } catch (SqlException e) {
            err().println("hypha: " + e.getMessage());
            return NOT_WELL;
        }
    }

    @Override
    protected ClusterRuntime connect(ClientOptions options) {
        DefaultLog.quiet();
        return options.connectBriefly(
                Objects.requireNonNull(engine).catalogues().toArray(Catalogue[]::new));
    }

    @Override
    protected int run(ClusterRuntime runtime) throws InterruptedException {
        return run(Objects.requireNonNull(engine).of(runtime));
    }

    private int run(Sql plain) throws InterruptedException {
        Sql sql = (strict ? plain.strict() : plain)
                .within(ClientOptions.duration(timeout))
                .waiting(ClientOptions.duration(answerTimeout));
        for (FileTable each : files.tables(surroundings())) {
            sql = sql.with(each);
        }
        QueryPrinter printer = new QueryPrinter(sql, output, explain, out(), err());
        if (query != null) {
            return printer.run(query, parameters);
        } else if (queries == null
                && Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .isPresent()) {
            new Shell(sql, printer, surroundings()).run();
            return OK;
        }
        List<String> all = Statements.split(script()).all();
        if (all.isEmpty()) {
            throw wrong("there is no query; give one, as in hypha sql \"show tables\"");
        }
        for (String each : all) {
            int code = printer.run(each, parameters);
            if (code != OK) {
                return code;
            }
        }
        return OK;
    }

    private String script() {
        try {
            return queries == null || queries.toString().equals("-")
                    ? TextFiles.decode(System.in.readAllBytes())
                    : TextFiles.read(queries);
        } catch (CharacterCodingException e) {
            throw wrong("the queries are not in UTF-8, UTF-16 or UTF-32; save them in one of these");
        } catch (IOException e) {
            throw wrong("the queries cannot be read: "
                    + (e instanceof NoSuchFileException ? queries + " does not exist" : e));
        }
    }
}
