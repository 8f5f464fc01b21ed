package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.spi.internal.BackgroundLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// A detached run, as its own `hypha run` sees it.
public final class DetachedRun {
    /// The properties with the run's folder, and the process id of its recorder.
    static final String FOLDER = "hypha.run.folder";

    static final String RECORDER = "hypha.run.recorder";

    private static final Duration WATCH_PERIOD = Duration.ofMillis(500);
    private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(2);

    private final RunFolder folder;
    private final Launch launch;
    private Optional<Supplier<String>> progress = Optional.empty();

    private DetachedRun(RunFolder folder) throws IOException {
        this.folder = folder;
        launch = folder.description().launch();
    }

    /// Reads the run of this JVM, which from now on ends with its recorder. Otherwise a run that counts as killed
    /// could go on beside its repeat.
    public static DetachedRun enter() throws IOException {
        long recorder = Long.parseLong(System.clearProperty(RECORDER));
        new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-recorder"), () -> {
                    if (ProcessHandle.current()
                            .parent()
                            .filter(it -> it.pid() == recorder)
                            .isEmpty()) {
                        exit();
                    }
                    return WATCH_PERIOD;
                })
                .start();
        return new DetachedRun(new RunFolder(Path.of(System.clearProperty(FOLDER))));
    }

    private static void exit() {
        CompletableFuture.delayedExecutor(RecorderMain.STOPPING_MAX.toSeconds(), TimeUnit.SECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(RunStatus.End.SIGKILL));
        System.exit(RunStatus.End.SIGTERM);
    }

    public Launch launch() {
        return launch;
    }

    public String name() {
        return folder.name();
    }

    /// Stores the address of the console for `hypha runs console`.
    public void noteConsole(ConsoleAccess access) throws IOException {
        folder.noteConsole(access);
    }

    /// The program as it was when the run began.
    public Program program() throws IOException {
        Launch.Code code = launch.code();
        return Program.of(
                code.ofProgram().stream().map(jar -> Path.of(jar.path())).toList(),
                code.mainClass(),
                code.seesDurable());
    }

    /// Stores a line for `hypha runs ls` from now on.
    public synchronized void showProgress(Supplier<String> line) {
        progress = Optional.of(line);
        new BackgroundLoop(Thread.ofPlatform().daemon().name("hypha-run-progress"), () -> {
                    noteProgress();
                    return PROGRESS_PERIOD;
                })
                .start();
    }

    /// Stores that line now, if there is one yet.
    public synchronized void noteProgress() {
        try {
            if (progress.isPresent()) {
                folder.noteProgress(progress.get().get());
            }
        } catch (IOException e) {
            // The list then shows an older one.
        }
    }
}
