package dev.hypha.cli.internal.run.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.MarkedLines;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.spi.internal.Durations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A shell on a host, in which the functions of `host.sh` are called. Each line is sent only after the answer to the
/// one before, so the shell cannot read ahead into bytes that are meant for `head` or the worker.
public final class RemoteShell {
    /// For a command that does not wait in a queue.
    public static final Duration LOGIN_MAX = Duration.ofSeconds(30);

    /// What precedes an answer.
    public static final String MARK = "hypha-run:";

    /// The exit code of `fail` in `host.sh`.
    private static final int CANNOT_PREPARE = 73;

    private static final int LINES_QUOTED = 3;

    /// `host.sh` gives up after the same time.
    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);

    /// Explains why the command that gave a shell has ended.
    public interface Failures {
        /// Returns the cause and the remedy.
        ///
        /// @param said the last lines that it has printed
        LaunchException explain(int exitCode, String said);

        /// Returns false for a line that only follows from the cause, and would take its place among the last lines.
        default boolean isWorthQuoting(String line) {
            return true;
        }
    }

    private final Carrier carrier;
    private final Failures failures;
    private Duration roundTrip = ANSWER_MAX;

    private RemoteShell(Carrier carrier, Failures failures) {
        this.carrier = carrier;
        this.failures = failures;
    }

    /// Sends `host.sh` to a command that runs `sh`. If that fails, the command is ended.
    public static RemoteShell logIn(Carrier carrier, Duration limit, Failures failures)
            throws IOException, InterruptedException {
        RemoteShell shell = new RemoteShell(carrier, failures);
        try (InputStream script = Objects.requireNonNull(RemoteShell.class.getResourceAsStream("host.sh"))) {
            var _ = shell.exchange(whole(script.readAllBytes()), limit, _ -> {});
            return shell;
        } catch (IOException | InterruptedException | RuntimeException e) {
            carrier.kill();
            throw e;
        }
    }

    Carrier carrier() {
        return carrier;
    }

    /// The time of its quickest answer.
    Duration roundTrip() {
        return roundTrip;
    }

    /// Calls a function, and returns its answer. The arguments stay text, whatever they contain.
    String call(String function, List<String> arguments) throws InterruptedException {
        String quoted = arguments.stream().map(each -> " " + quote(each)).collect(Collectors.joining());
        return ask(function + quoted);
    }

    /// One word of a POSIX shell.
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /// Sends one line, and returns the answer.
    String ask(String line) throws InterruptedException {
        return exchange(whole((line + "\n").getBytes(UTF_8)), ANSWER_MAX, _ -> {});
    }

    /// Replaces the shell by a JVM.
    ///
    /// @param java its home
    void startHelper(String java, List<String> arguments) throws InterruptedException {
        var _ = call(
                "start_helper",
                Stream.concat(Stream.of(java), arguments.stream()).toList());
    }

    /// Calls a function of `host.sh`, and returns its answer.
    public String call(String function, String... arguments) throws InterruptedException {
        return call(function, List.of(arguments));
    }

    /// The value of one of the shell's variables, if that is a number above 0.
    public Optional<Long> number(String variable) throws InterruptedException {
        return Optional.of(call("variable", variable))
                .filter(value -> value.matches("[1-9]\\d{0,17}"))
                .map(Long::valueOf);
    }

    /// @param progress gets the length of each piece that has left
    void upload(ShippedFile file, IntConsumer progress) throws InterruptedException {
        var _ = call("receive", file.name(), Long.toString(file.bytes()));
        var _ = exchange(file::copyTo, ANSWER_MAX, progress);
    }

    private interface Request {
        void copyTo(ShippedFile.Pieces receiver) throws IOException;
    }

    private static Request whole(byte[] request) {
        return receiver -> receiver.take(request, request.length);
    }

    /// @param limit counted from the last piece that has left. A link that hangs blocks writing too
    private String exchange(Request request, Duration limit, IntConsumer progress) throws InterruptedException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        long begun = System.nanoTime();
        AtomicLong writtenAt = new AtomicLong(begun);
        FutureTask<String> answer = new FutureTask<>(() -> {
            write(request, progress.andThen(_ -> writtenAt.set(System.nanoTime())));
            return MarkedLines.next(carrier.output(), MARK, said);
        });
        Thread.ofPlatform().daemon().name("hypha-run-answer").start(answer);
        for (Duration left = limit; left.isPositive(); left = limit.minus(since(writtenAt.get()))) {
            try {
                String text = answer.get(TimeUnit.NANOSECONDS.convert(left), TimeUnit.NANOSECONDS);
                roundTrip = Stream.of(roundTrip, since(begun))
                        .min(Duration::compareTo)
                        .orElseThrow();
                return text;
            } catch (ExecutionException e) {
                throw e.getCause() instanceof LaunchException ofFile ? ofFile : failure(said);
            } catch (TimeoutException e) {
                // More may have left meanwhile.
            }
        }
        throw LaunchException.ofSilentHost("its shell does not answer within " + Durations.text(limit) + " ("
                + last(all(said)) + "); look for a login script that waits, or a link that hangs");
    }

    private void write(Request request, IntConsumer progress) {
        try {
            request.copyTo((piece, length) -> {
                carrier.input().write(piece, 0, length);
                carrier.input().flush();
                progress.accept(length);
            });
        } catch (IOException e) {
            // The shell has ended, and its output says why.
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private LaunchException failure(ByteArrayOutputStream said) throws InterruptedException {
        int exitCode = carrier.awaitEnd();
        return exitCode == CANNOT_PREPARE
                ? LaunchException.ofWorker("the host cannot be prepared: "
                        + last(said.toString(UTF_8).lines()))
                : failures.explain(exitCode, last(all(said)));
    }

    private Stream<String> all(ByteArrayOutputStream said) {
        return Stream.concat(said.toString(UTF_8).lines(), carrier.errors().stream())
                .filter(failures::isWorthQuoting);
    }

    private static String last(Stream<String> said) {
        List<String> lines = said.filter(line -> !line.isBlank()).toList();
        return lines.isEmpty()
                ? "it prints nothing"
                : DisplayText.line(String.join(
                        "; ", lines.subList(Math.max(0, lines.size() - LINES_QUOTED), lines.size())));
    }
}
