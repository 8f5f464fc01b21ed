package dev.hypha.bench.cluster;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Measures what an idle worker of `hypha run --slurm` costs in runs of several sizes. It needs Linux and bash.
///
/// One worker is a real process behind its keeper. The others are stand-ins: nodes in the program's JVM, which are set
/// up as workers are. A script stands in for `srun`.
public final class IdleWorkers {
    private static final Path CHECKOUT = Path.of(System.getProperty("hypha.bench.checkout"));
    private static final Pattern FIGURES = Pattern.compile("idle: (\\S+) (\\d+) (\\S+)");
    private static final int SECONDS = Size.of(45, 1);

    /// The first host is real, and the others get a `java` that leads to the program.
    private static final String SRUN = """
            #!/bin/bash
            export SLURMD_NODENAME=127.0.0.1
            if mkdir real 2>/dev/null; then exec sh < <(tee carrier); fi
            until [ -e port ]; do sleep 1; done
            JAVA_HOME=$PWD/stand-in exec sh
            """;

    private static final String JAVA = """
            #!/bin/bash
            exec 5<>"/dev/tcp/127.0.0.1/$(<port)" 6<&0
            cat <&6 >&5 &
            exec cat <&5
            """;

    private IdleWorkers() {}

    /// Prints a table.
    ///
    /// @param arguments the numbers of workers; by default 10 and 100
    public static void main(String[] arguments) throws Exception {
        List<String> sizes =
                arguments.length > 0 ? List.of(arguments) : Size.isTiny() ? List.of("2") : List.of("10", "100");
        System.out.println("One worker is a process; the others are stand-ins in the program's JVM.");
        Figures.header(
                "workers", "bytes a second that the real one receives", "its sockets", "% of a core, with keeper");
        for (String workers : sizes) {
            try (TempFolder folder = TempFolder.create()) {
                Matcher figures = run(folder.path(), workers);
                Figures.row(
                        workers, Double.valueOf(figures.group(1)), figures.group(2), Double.valueOf(figures.group(3)));
            }
        }
    }

    private static Matcher run(Path folder, String workers) throws IOException, InterruptedException {
        script(folder.resolve("bin/srun"), SRUN);
        for (String name : List.of("scontrol", "sinfo", "squeue")) {
            script(folder.resolve("bin").resolve(name), "#!/bin/sh\n");
        }
        script(folder.resolve("stand-in/bin/java"), JAVA);
        Files.writeString(folder.resolve("stand-in/release"), "JAVA_VERSION=\"" + Runtime.version() + "\"\n");
        ProcessBuilder command = new ProcessBuilder(
                        System.getProperty(
                                "hypha.bench.command", CHECKOUT.resolve("hypha").toString()),
                        "run",
                        "--slurm=" + workers,
                        "--cpus=1",
                        CHECKOUT.resolve("bench/src/main/programs/IdleRun.java").toString(),
                        workers,
                        Integer.toString(SECONDS))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        command.environment().put("PATH", folder.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        command.environment().keySet().removeIf(name -> name.startsWith("SLURM_"));
        Process run = command.start();
        String said = run.inputReader().readAllAsString();
        Matcher figures = FIGURES.matcher(said);
        Figures.check(said, true, figures.find() && run.waitFor() == 0);
        return figures;
    }

    private static void script(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Figures.check(
                file + " is executable",
                true,
                Files.writeString(file, text).toFile().setExecutable(true));
    }
}
