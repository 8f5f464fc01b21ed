package dev.hypha.cli.internal.run.workers;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.run.description.RunDescription;
import dev.hypha.cli.internal.run.worker.ChildBudget;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.transport.Endpoint;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A worker on this machine. Ctrl-C does not reach it, so that no call fails while the program can still see that.
///
/// @param workers how many divide its processors and its memory, half of that as heap, unless they have a size
public record LocalHost(String name, int workers, WorkerSize size) implements Host {
    private static final String LOOPBACK = "127.0.0.1";

    @Override
    public Host.Started start(RunDescription run, Duration grace) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(WorkerMain.javaArguments(
                options(run.workerArguments()),
                ClassPathEntry.pathOfThisJvm(),
                File.pathSeparator,
                ClassPathEntry.join(run.program().jars())));
        ProcessBuilder builder = OwnSession.command(command).redirectErrorStream(true);
        // The description has those that matter. The port of a debugger, for one, can be opened only once.
        builder.environment().remove("JDK_JAVA_OPTIONS");
        return new Host.Child(builder.start(), new Host.Addresses(new Endpoint.Tcp(LOOPBACK, 0), LOOPBACK, LOOPBACK));
    }

    private List<String> options(List<String> javaOptions) {
        List<String> options = new ArrayList<>();
        int processors = size.cpus().orElse(Math.ceilDiv(Runtime.getRuntime().availableProcessors(), workers));
        options.add("-XX:ActiveProcessorCount=" + processors);
        options.add("-XX:MaxRAMPercentage=" + 50.0 / workers);
        if (size.memory().isEmpty()) {
            options.add("-D" + ChildBudget.WORKERS + "=" + workers);
        }
        options.addAll(size.memoryOptions(javaOptions, false));
        @Nullable String classCache = System.getProperty("hypha.aot.cache");
        options.addAll(WorkerMain.forProcessors(processors, javaOptions));
        return classCache == null ? options : WorkerMain.withClassCache(options, "-XX:AOTCache=" + classCache);
    }
}
