package dev.hypha.cli.internal.run.detached;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.HiddenVariables;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Durations;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/// The parent of a detached `hypha run`. It stores the output and the exit code, and passes a request to stop on.
public final class RecorderMain {
    /// A name, because that class is in a package above this one.
    private static final String COMMAND = "dev.hypha.cli.internal.run.DetachedMain";

    private static final Duration LOOK_PERIOD = Duration.ofMillis(200);
    private static final Duration LIFE_PERIOD = Duration.ofSeconds(5);

    /// How long the program's shutdown hooks may take.
    static final Duration STOPPING_MAX = Duration.ofMinutes(1);

    /// A process that the program has left behind may keep its output open.
    private static final Duration LAST_OUTPUT_MAX = Duration.ofSeconds(5);

    private final RunFolder folder;
    private final OutputLog output;
    private final CountDownLatch recorded = new CountDownLatch(1);
    private volatile boolean isSignalled;

    private RecorderMain(RunFolder folder) {
        this.folder = folder;
        output = new OutputLog(folder.path(), OutputLog.FILE_BYTES);
    }

    /// The command that starts a recorder.
    static List<String> command(RunFolder folder, Launch launch) {
        return List.of(
                java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx32m",
                "-cp",
                classPath(launch),
                RecorderMain.class.getName(),
                folder.path().toString());
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static String classPath(Launch launch) {
        return launch.code().ofHypha().stream().map(Launch.Jar::path).collect(Collectors.joining(File.pathSeparator));
    }

    /// Runs until the program has ended.
    ///
    /// @param arguments the run's folder
    public static void main(String[] arguments) throws IOException, InterruptedException {
        RunFolder folder = new RunFolder(Path.of(arguments[0]));
        try (FileChannel _ = folder.claim()) {
            new RecorderMain(folder).record();
        }
    }

    private void record() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::endAtSignal, "hypha-run-signal"));
        try {
            int exitCode = run();
            output.close();
            folder.noteEnd(stateAfter(exitCode), exitCode);
        } finally {
            recorded.countDown();
        }
    }

    private int run() throws IOException, InterruptedException {
        Process program;
        try {
            program = start(folder.description().launch());
        } catch (IOException e) {
            say("the program's JVM cannot be started: " + e.getMessage());
            return 1;
        }
        program.getOutputStream().close();
        List<Thread> copiers = List.of(copy(program.getInputStream(), false), copy(program.getErrorStream(), true));
        watch(program);
        for (Thread each : copiers) {
            var _ = each.join(LAST_OUTPUT_MAX);
        }
        return program.exitValue();
    }

    /// The command line stays in the folder, because all users of a machine can read that of a process.
    private Process start(Launch launch) throws IOException {
        List<String> command = new ArrayList<>(List.of(java()));
        command.addAll(launch.javaOptions());
        command.add("-D" + DetachedRun.FOLDER + "=" + folder.path());
        command.add("-D" + DetachedRun.RECORDER + "=" + ProcessHandle.current().pid());
        command.addAll(List.of("-cp", classPath(launch), COMMAND));
        ProcessBuilder builder = new ProcessBuilder(command).directory(new File(launch.folder()));
        builder.environment().put("PWD", launch.folder());
        HiddenVariables.reveal(builder.environment());
        return builder.start();
    }

    private Thread copy(InputStream printed, boolean isError) {
        return Thread.ofPlatform().daemon().name("hypha-run-output").start(() -> {
            byte[] chunk = new byte[OutputLog.CHUNK_BYTES];
            try (printed) {
                for (int length; (length = printed.read(chunk)) >= 0; ) {
                    output.append(isError, chunk, length);
                }
            } catch (IOException e) {
                say("the rest of the output is lost: " + e.getMessage());
            }
        });
    }

    private void watch(Process program) throws InterruptedException {
        try (BackgroundLoop _ =
                new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-life"), this::showLife).start()) {
            while (!program.waitFor(LOOK_PERIOD)) {
                if (isSignalled || folder.isAskedToStop()) {
                    stop(program);
                }
            }
        }
    }

    private Duration showLife() {
        try {
            folder.showLife();
        } catch (IOException e) {
            // A shared disk may come back.
        }
        return LIFE_PERIOD;
    }

    /// Uses the handle, because the process itself would close the output too.
    private void stop(Process program) throws InterruptedException {
        program.toHandle().destroy();
        if (!program.waitFor(STOPPING_MAX)) {
            say("the program is killed, as it has not ended within " + Durations.text(STOPPING_MAX));
            program.toHandle().destroyForcibly();
            program.waitFor();
        }
    }

    /// As when the machine shuts down, or Slurm ends the head job.
    private void endAtSignal() {
        isSignalled = true;
        try {
            recorded.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// A program that has got to its end before a signal could act keeps its success.
    private RunStatus.State stateAfter(int exitCode) {
        if (exitCode == 0) {
            return RunStatus.State.SUCCEEDED;
        } else if (folder.isAskedToStop()) {
            return RunStatus.State.STOPPED;
        }
        return isSignalled || exitCode == RunStatus.End.SIGKILL || exitCode == RunStatus.End.SIGTERM
                ? RunStatus.State.KILLED
                : RunStatus.State.FAILED;
    }

    private void say(String text) {
        byte[] line = ("hypha: " + text + "\n").getBytes(UTF_8);
        output.append(true, line, Math.min(line.length, OutputLog.CHUNK_BYTES));
    }
}
