package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.StoreReader;
import dev.hypha.local.LocalRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A command about durable calls. It asks the workers, or opens the store itself, which also works while no node runs.
abstract class DurableCommand extends ClusterCommand {
    @Mixin
    private OutputFormat output = new OutputFormat();

    @Option(names = "--path", paramLabel = "FILE", description = "Open this SQLite store, instead of asking a worker.")
    private Optional<Path> path = Optional.empty();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Open this PostgreSQL store, such as jdbc:postgresql://db/shop.")
    private Optional<String> url = Optional.empty();

    @Option(names = "--username", paramLabel = "NAME", description = "The user for --url.")
    private Optional<String> username = Optional.empty();

    @Option(names = "--password-file", paramLabel = "FILE", description = "The file with the password for --url.")
    private Optional<Path> passwordFile = Optional.empty();

    DurableCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (path.isPresent() && url.isPresent()) {
            throw wrong("--path and --url name two stores; give one");
        } else if ((username.isPresent() || passwordFile.isPresent()) && url.isEmpty()) {
            throw wrong("--username and --password-file need --url");
        } else if (path.isEmpty() && url.isEmpty()) {
            return super.call();
        } else if (path.isPresent() && !Files.isRegularFile(path.get())) {
            throw wrong("there is no file " + path.get() + "; give --path the value of the workers' durable.path");
        }
        Map<String, String> keys = new HashMap<>();
        path.ifPresent(file -> keys.put("durable.path", file.toAbsolutePath().toString()));
        url.ifPresent(text -> keys.put("durable.url", text));
        username.ifPresent(name -> keys.put("durable.username", name));
        passwordFile.ifPresent(file -> keys.put("durable.password-file", file.toString()));
        DefaultLog.quiet();
        try (LocalRuntime runtime = LocalRuntime.start()) {
            DurableOptions options = DurableOptions.of(keys).concurrency(0);
            return this instanceof Reading
                    ? read(runtime, options)
                    : run(Durable.start(runtime, options).operator());
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private int read(LocalRuntime runtime, DurableOptions options) throws InterruptedException {
        String warning = "hypha: this database has no tables of durable calls, and counts as empty; check "
                + (path.isPresent() ? "--path" : "--url and its currentSchema");
        try (StoreReader reader = new StoreReader(options)) {
            return run(reader.operatorOn(runtime, () -> err().println(warning)));
        }
    }

    @Override
    protected final int run(ClusterRuntime runtime) throws InterruptedException {
        return run(Durable.of(runtime).operator());
    }

    abstract int run(DurableOperator operator) throws InterruptedException;

    /// Prints a result as JSON if that was asked for, and otherwise for people.
    final void print(Object json, Runnable forPeople) {
        if (output.isJson()) {
            out().println(RecordJson.of(json).toPrettyString());
        } else {
            forPeople.run();
        }
    }

    final void say(Object json, String text) {
        print(json, () -> out().println(DisplayText.line(text)));
    }

    static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /// The calls of a query, page by page, up to a number.
    static List<CallStatus> calls(DurableOperator operator, CallQuery query, int most) {
        return calls(operator, CallSearch.of(query), most);
    }

    static List<CallStatus> calls(DurableOperator operator, CallSearch search, int most) {
        CallQuery sized = search.query().first(Math.min(most, 1_000));
        DurableOperator.Page page = operator.search(search.with(sized));
        List<CallStatus> calls = new ArrayList<>(page.calls());
        while (calls.size() < most && page.next().isPresent()) {
            page = operator.search(search.with(sized.after(page.next().get())));
            calls.addAll(page.calls());
        }
        return calls.subList(0, Math.min(most, calls.size()));
    }

    /// A command that leaves the store as it is.
    abstract static class Reading extends DurableCommand {
        Reading(Surroundings surroundings) {
            super(surroundings);
        }
    }

    /// The options that select calls.
    static final class Filter {
        @Option(
                names = "--function",
                paramLabel = "NAME",
                description = "Only the calls of this function, by its whole name.")
        private Optional<String> function = Optional.empty();

        @Option(names = "--prefix", paramLabel = "TEXT", description = "Only the calls whose id begins with this.")
        private Optional<String> prefix = Optional.empty();

        boolean isGiven() {
            return function.isPresent() || prefix.isPresent();
        }

        CallQuery query() {
            return function.map(CallQuery.ALL::ofFunction).orElse(CallQuery.ALL).startingWith(prefix.orElse(""));
        }
    }
}
