package dev.hypha.bench.shapes;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Runs;
import dev.hypha.bench.support.TempFolder;
import example.shapes.Jobs;
import example.shapes.Meter;
import example.shapes.Meter.Pass;
import example.shapes.Work;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/// Compares pipelines under `hypha run` with Spark's standalone cluster, and with one thread.
///
/// Both clusters have a caller and two workers of one core, with 1 GB of heap each. The one thread gets all 3 GB.
/// Each run starts new JVMs, which execute each job twice: a first pass, and a warm one. Their start is not timed.
public final class ShapeSpeed {
    static final int WORKERS = 2;
    static final int HEAP_MB = 1024;

    private static final Path CHECKOUT = Path.of(System.getProperty("hypha.bench.checkout"));
    private static final List<String> JOBS = List.of("elements", "kmeans", "distinct");
    private static final String HYPHA = "hypha";
    private static final String SPARK = "spark";
    private static final String THREAD = "thread";

    private final Path folder;
    private final Path sharedJar;
    private final Inputs inputs;
    private final SparkCluster spark;

    /// The passes of one system in one run.
    private record Run(List<Pass> passes) {
        List<Pass> of(String job) {
            return passes.stream().filter(pass -> pass.job().equals(job)).toList();
        }
    }

    private ShapeSpeed(Path folder, Path sharedJar, Inputs inputs, SparkCluster spark) {
        this.folder = folder;
        this.sharedJar = sharedJar;
        this.inputs = inputs;
        this.spark = spark;
    }

    /// Prints a table of times, and one of Hypha's ratios.
    ///
    /// @param arguments jobs and systems; by default all jobs, and all systems that are available
    public static void main(String[] arguments) throws Exception {
        List<String> available = SparkCluster.isAvailable() ? List.of(HYPHA, SPARK, THREAD) : List.of(HYPHA, THREAD);
        for (String name : arguments) {
            if (!JOBS.contains(name) && !available.contains(name)) {
                throw new IllegalArgumentException("'" + name + "' is none of the jobs " + JOBS + " or the systems "
                        + available + "; spark needs --peers");
            }
        }
        try (TempFolder temporary = TempFolder.create()) {
            Path folder = temporary.path();
            Path sharedJar = writeSharedJar(folder.resolve("shared.jar"));
            Inputs inputs = Inputs.write(folder, chosen(JOBS, arguments));
            try (SparkCluster spark = new SparkCluster(folder.resolve("spark"), sharedJar)) {
                new ShapeSpeed(folder, sharedJar, inputs, spark).compare(chosen(available, arguments));
            }
        }
    }

    private static List<String> chosen(List<String> all, String[] arguments) {
        List<String> named = all.stream().filter(List.of(arguments)::contains).toList();
        return named.isEmpty() ? all : named;
    }

    private static Path writeSharedJar(Path file) throws IOException {
        List<String> names = Stream.of(Jobs.class, Meter.class, Work.class)
                .flatMap(type -> Stream.of(type.getNestMembers()))
                .map(type -> type.getName().replace('.', '/') + ".class")
                .toList();
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (String name : names) {
                try (InputStream bytes = Objects.requireNonNull(Work.class.getResourceAsStream("/" + name))) {
                    jar.putNextEntry(new JarEntry(name));
                    bytes.transferTo(jar);
                }
            }
        }
        return file;
    }

    private void compare(List<String> systems) throws Exception {
        Runs.describe();
        Run expected = run(THREAD);
        Runs<Run> runs = Runs.alternate(systems, system -> checked(system, run(system), expected));
        printTimes(systems, runs);
        if (systems.contains(HYPHA)) {
            printRatios(systems, runs);
        }
    }

    private Run checked(String system, Run run, Run expected) {
        for (String job : inputs.jobs()) {
            Figures.check(
                    "the result of " + job + " on " + system,
                    expected.of(job).stream().map(Pass::digest).toList(),
                    run.of(job).stream().map(Pass::digest).toList());
        }
        return run;
    }

    private Run run(String system) throws IOException, InterruptedException {
        if (system.equals(SPARK)) {
            return new Run(Pass.allIn(spark.run(inputs)));
        }
        ProcessBuilder command = system.equals(HYPHA) ? hypha() : oneThread();
        command.command().addAll(inputs.arguments());
        return new Run(Pass.allIn(Child.run(command, folder.resolve(system + ".log"))));
    }

    private ProcessBuilder hypha() {
        String heap = "-Xmx" + HEAP_MB + "m";
        ProcessBuilder command = new ProcessBuilder(
                System.getProperty(
                        "hypha.bench.command", CHECKOUT.resolve("hypha").toString()),
                "run",
                "--workers=" + WORKERS,
                "--cpus=1",
                "-J" + heap,
                "--class-path",
                sharedJar.toString(),
                CHECKOUT.resolve("bench/src/main/programs/Shapes.java").toString());
        command.environment().merge("JDK_JAVA_OPTIONS", heap, (given, own) -> given + " " + own);
        return command;
    }

    private static ProcessBuilder oneThread() {
        String heap = "-Xmx" + (1 + WORKERS) * HEAP_MB + "m";
        return new ProcessBuilder(
                Child.JAVA, heap, "-cp", System.getProperty("java.class.path"), OneThread.class.getName());
    }

    private void printTimes(List<String> systems, Runs<Run> runs) {
        Figures.header("job", "system", "first pass, s", "warm, s", "MB via the caller");
        for (String job : inputs.jobs()) {
            for (int system = 0; system < systems.size(); system++) {
                Figures.row(
                        job,
                        systems.get(system),
                        runs.spread(system, first(job)),
                        runs.spread(system, warm(job)),
                        runs.median(system, callerBytes(job)) / 1e6);
            }
        }
    }

    private void printRatios(List<String> systems, Runs<Run> runs) throws IOException {
        int ofSpark = systems.indexOf(SPARK);
        int ofThread = systems.indexOf(THREAD);
        Figures.header(
                "job", "warm / Spark", "first pass / Spark", "warm / one thread", "via the caller, % of the files");
        for (String job : inputs.jobs()) {
            Figures.row(
                    job,
                    ofSpark < 0 ? "" : runs.ratioTo(ofSpark, warm(job)),
                    ofSpark < 0 ? "" : runs.ratioTo(ofSpark, first(job)),
                    ofThread < 0 ? "" : runs.ratioTo(ofThread, warm(job)),
                    100 * runs.median(0, callerBytes(job)) / inputs.bytesOf(job));
        }
    }

    private static Function<Run, Double> first(String job) {
        return run -> run.of(job).getFirst().seconds();
    }

    private static Function<Run, Double> warm(String job) {
        return run -> run.of(job).getLast().seconds();
    }

    private static Function<Run, Double> callerBytes(String job) {
        return run -> run.of(job).getLast().callerBytes();
    }
}
