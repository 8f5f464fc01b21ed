package dev.hypha.bench.files;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/// Compares engines on queries over access logs, from reading the files to writing the results. Each query of each
/// engine has a JVM of its own, in which the best of three runs counts.
public final class FileSpeed {
    private static final int EVENTS = Size.of(Integer.getInteger("hypha.bench.events", 10_000_000), 20_000);
    private static final int RUNS = Size.of(Integer.getInteger("hypha.bench.turns", 3), 1);

    private FileSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments names of [Query]s; by default all
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Query> queries = arguments.length == 0
                ? List.of(Query.values())
                : Stream.of(arguments)
                        .map(name -> Query.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                        .toList();
        try (TempFolder folder = TempFolder.create()) {
            System.out.printf(Locale.ROOT, "writing %,d events to %s%n", EVENTS, folder.path());
            Map<Query, Long> expected = AccessLogs.write(folder.path(), EVENTS);
            Figures.header("query", "engine", "s", "M events/s", "Hypha's time / this");
            for (Query query : queries) {
                double own = Double.NaN;
                for (FileEngine engine :
                        engines().filter(each -> each.runs(query)).toList()) {
                    try (BenchJvm jvm = BenchJvm.start(
                            engine.jvmOptions(),
                            Run.class,
                            engine.name(),
                            query,
                            folder.path(),
                            expected.getOrDefault(query, 0L))) {
                        double seconds = Double.parseDouble(jvm.read().getFirst());
                        own = Double.isNaN(own) ? seconds : own;
                        Figures.row(query.title, engine.name(), seconds, EVENTS / 1e6 / seconds, own / seconds);
                    }
                }
            }
        }
    }

    private static Stream<FileEngine> engines() {
        return Stream.concat(
                Stream.of(new HyphaEngine(), new TwoProcesses()),
                ServiceLoader.load(FileEngine.class).stream().map(ServiceLoader.Provider::get));
    }

    /// The JVM of one query and engine.
    static final class Run {
        private Run() {}

        static void main(String[] arguments) {
            FileEngine engine = engines()
                    .filter(each -> each.name().equals(arguments[0]))
                    .findAny()
                    .orElseThrow();
            Query query = Query.valueOf(arguments[1]);
            Path folder = Path.of(arguments[2]);
            BenchJvm.runAndEnd(() -> {
                double best = Double.MAX_VALUE;
                for (int run = 0; run < RUNS; run++) {
                    try (TempFolder output = TempFolder.in(folder)) {
                        best = Math.min(
                                best,
                                Figures.seconds(() -> engine.run(query, folder.resolve(query.folder), output.path())));
                        Figures.check(
                                "the number of results",
                                Long.parseLong(arguments[3]),
                                ResultFiles.below(output.path()).lines());
                    }
                }
                BenchJvm.answer(best);
            });
        }
    }
}
