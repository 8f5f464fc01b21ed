package dev.hypha.ledger.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.ledger.LedgerException;
import dev.hypha.spi.internal.Durations;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Keeps the process of a member running. It restarts it for a new roster and after a crash, and without its state if
/// that is wrong or outdated. The process ends with this one. Thread safe.
public final class MemberProcess implements AutoCloseable {
    /// The system property in which the launchers name the class path of the engine.
    public static final String ENGINE_PROPERTY = "hypha.ledger.engine";

    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
    private static final Duration STABLE = Duration.ofMinutes(1);

    private final MemberFolder folder;
    private final ProcessBuilder command;
    private final Consumer<String> log;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private Optional<Process> process = Optional.empty();

    private MemberProcess(MemberFolder folder, List<String> command, Consumer<String> log) {
        this.folder = folder;
        this.command = new ProcessBuilder(command).redirectErrorStream(true);
        this.log = log;
    }

    /// The engine that the launcher has found.
    ///
    /// @return its class path; empty if the add-on is not installed
    public static Optional<String> installedEngine() {
        return Optional.ofNullable(System.getProperty(ENGINE_PROPERTY)).filter(path -> !path.isEmpty());
    }

    /// The failure of a start without an engine.
    ///
    /// @return says how to install one
    public static LedgerException noEngine() {
        return new LedgerException("HYP-LEDGER-010 a member needs an engine, which is an add-on; unpack the archive"
                + " hypha-ledger-hiero where you have unpacked Hypha, or name its jars with --engine");
    }

    /// Starts a member, without waiting for it.
    ///
    /// @param folder one that has joined a ledger
    /// @param engine the class path of the engine, which follows that of this JVM
    /// @param javaOptions for the member's JVM
    /// @param options those of `hypha ledger run`, each followed by its value: `--listen`, `--peer`, `--config`,
    ///     `--bind`
    /// @param log gets each line that the member prints
    /// @return the member, which the caller must close
    public static MemberProcess start(
            MemberFolder folder, String engine, List<String> javaOptions, List<String> options, Consumer<String> log) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dstdout.encoding=UTF-8"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path") + File.pathSeparator + engine));
        command.addAll(javaOptions);
        command.addAll(List.of(MemberMain.class.getName(), folder.path().toString()));
        command.addAll(options);
        MemberProcess member = new MemberProcess(folder, command, log);
        Thread.ofPlatform().daemon().name("hypha-ledger-supervisor").start(member::supervise);
        return member;
    }

    private void supervise() {
        try {
            ended.complete(keepRunning());
        } catch (IOException | LedgerException | InterruptedException e) {
            log.accept("HYP-LEDGER-010 the member is not started again: " + e.getMessage());
        } finally {
            process().ifPresent(ProcessHandle::destroyForcibly);
            ended.complete(false);
        }
    }

    private boolean keepRunning() throws IOException, InterruptedException {
        Duration pause = Duration.ZERO;
        while (!closing.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
            long begun = System.nanoTime();
            int code = runOnce();
            int index = code - MemberMain.FIRST_END;
            Duration longer = Duration.ofNanos(System.nanoTime() - begun).compareTo(STABLE) > 0
                    ? Duration.ofSeconds(1)
                    : Collections.min(List.of(pause.multipliedBy(2).plusSeconds(1), PAUSE_MAX));
            if (closing.getCount() == 0) {
                break;
            } else if (code == MemberMain.CANNOT_RUN) {
                return false;
            } else if (index < 0 || index >= MemberMain.ENDS.size()) {
                pause = longer;
                log.accept("HYP-LEDGER-011 the member has ended with code " + code + ", and starts again in "
                        + Durations.text(pause));
                continue;
            }
            switch (MemberMain.ENDS.get(index)) {
                case RESTART -> pause = Duration.ZERO;
                case DIVERGED, OUTDATED -> {
                    folder.setStateAside();
                    pause = longer;
                }
                case REMOVED -> closing.countDown();
                case BROKEN -> {
                    return false;
                }
            }
        }
        return true;
    }

    private int runOnce() throws IOException, InterruptedException {
        Process started;
        synchronized (this) {
            if (closing.getCount() == 0) {
                return 0;
            }
            started = command.start();
            process = Optional.of(started);
        }
        try (BufferedReader lines = started.inputReader(UTF_8)) {
            lines.lines().forEach(log);
        }
        return started.waitFor();
    }

    /// The member's process.
    ///
    /// @return empty between two starts
    public synchronized Optional<ProcessHandle> process() {
        return process.filter(Process::isAlive).map(Process::toHandle);
    }

    /// Waits until the member is no longer restarted.
    ///
    /// @return true if it was closed or has been removed from the roster; false if it cannot run
    public boolean awaitEnd() throws InterruptedException {
        try {
            return ended.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the supervisor has failed", e);
        }
    }

    /// Ends the member, and waits for that. It loses nothing that it has acknowledged.
    @Override
    public void close() {
        closing.countDown();
        process().ifPresent(ProcessHandle::destroyForcibly);
        var _ = ended.join();
    }
}
