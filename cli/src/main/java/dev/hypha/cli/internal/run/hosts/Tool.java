package dev.hypha.cli.internal.run.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.spi.internal.Durations;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Runs a short command of this machine, such as `kubectl get`.
public final class Tool {
    /// The exit code of a command that cannot be started, as in a shell.
    public static final int NOT_FOUND = 127;

    private static final int TIMED_OUT = 124;

    private Tool() {}

    /// How a command has ended.
    ///
    /// @param errors its standard error in one line
    public record Result(int exitCode, String output, String errors) {
        public boolean isSuccess() {
            return exitCode == 0;
        }
    }

    public static Result run(List<String> command, String input, Duration limit) throws InterruptedException {
        return run(new ProcessBuilder(command), input, limit);
    }

    public static Result run(ProcessBuilder command, String input, Duration limit) throws InterruptedException {
        Process process;
        try {
            process = command.start();
        } catch (IOException e) {
            return new Result(NOT_FOUND, "", String.valueOf(e.getMessage()));
        }
        FutureTask<String> errors = background(() -> read(process.getErrorStream()));
        FutureTask<Result> result = background(() -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(UTF_8));
            } catch (IOException e) {
                // It has ended, and says why.
            }
            String output = read(process.getInputStream());
            return new Result(
                    process.waitFor(), output, DisplayText.line(errors.get().strip()));
        });
        try {
            return result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return new Result(
                    TIMED_OUT, "", command.command().getFirst() + " does not answer within " + Durations.text(limit));
        } finally {
            process.toHandle().destroyForcibly();
        }
    }

    private static String read(InputStream stream) throws IOException {
        try (stream) {
            return new String(stream.readAllBytes(), UTF_8);
        }
    }

    /// A platform thread, because the program may keep all virtual ones busy.
    static <T> FutureTask<T> background(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("hypha-run-tool").start(task);
        return task;
    }
}
