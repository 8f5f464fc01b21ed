package dev.hypha.cli.internal.run.report;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.core.FunctionInfo;
import dev.hypha.core.internal.bridge.MissingInput;
import dev.hypha.spi.CallListener;
import dev.hypha.spi.OutcomeKind;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.spi.TraceContext;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.CallName;
import dev.hypha.spi.internal.TimedCall;
import java.io.BufferedWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The file of `--report`: a line of JSON for each call of the program, in the order of their ends. Its own thread
/// writes them, because calls end on event loops. Thread safe.
public final class CallReport implements RuntimeListener, AutoCloseable {
    private static final int FORMAT = 1;
    private static final Duration PERIOD = Duration.ofMillis(200);

    /// With more lines in memory, a thread that spawns helps to write them.
    private static final int UNWRITTEN_MAX = 20_000;

    private final Path file;
    private final Writer out;
    private final Messages messages;
    private final AtomicLong numbers = new AtomicLong();
    private final Set<Row> running = ConcurrentHashMap.newKeySet();
    private final Queue<Row> ended = new LinkedBlockingQueue<>();
    private boolean isClosed;

    private CallReport(Path file, Writer out, Messages messages) {
        this.file = file;
        this.out = out;
        this.messages = messages;
    }

    /// Creates or replaces the file.
    ///
    /// @throws LaunchException if that fails
    public static CallReport open(Path file, Messages messages) {
        if (file.toString().matches("(?i).*\\.(java|jar)")) {
            throw LaunchException.ofProgram(
                    "the report would replace " + file + "; write --report calls.jsonl before the program");
        }
        try {
            // Not a channel, which an interrupt of a spawning thread would close.
            CallReport report = new CallReport(
                    file,
                    new BufferedWriter(
                            new OutputStreamWriter(new FileOutputStream(file.toFile()), StandardCharsets.UTF_8)),
                    messages);
            new BackgroundLoop(
                            Thread.ofPlatform().daemon().name("hypha-run-report"),
                            () -> report.write() ? PERIOD : BackgroundLoop.END)
                    .start();
            return report;
        } catch (IOException e) {
            throw LaunchException.ofProgram(
                    "the report cannot be created: " + e.getMessage() + "; give --report another file");
        }
    }

    @Override
    public CallListener callSpawned(NodeId caller, JoinHandle<?> handle) {
        if (FunctionInfo.isInternal(handle.call().function().name())) {
            return CallListener.NONE;
        }
        Row row = newRow(handle.call());
        running.add(row);
        return new CallListener() {
            @Override
            public Optional<TraceContext> placed(NodeId node, int attempt) {
                row.worker = node.name();
                row.attempts = attempt;
                return Optional.empty();
            }

            @Override
            public void ended(OutcomeKind kind, Optional<Failure> failure) {
                if (row.worker != null
                        && failure.map(Failure.Threw.class::isInstance).orElse(true)
                        && handle instanceof TimedCall timed) {
                    row.runNanos = timed.nanosSinceStart();
                }
                row.failure = failure;
                synchronized (running) {
                    if (running.remove(row)) {
                        end(row, failure.filter(MissingInput::isCauseOf).isPresent() ? "repeated" : kind.label());
                    }
                }
            }
        };
    }

    /// Lists a call whose result comes from an earlier run.
    public void remembered(Call<?> call) {
        end(newRow(call), "remembered");
    }

    private Row newRow(Call<?> call) {
        if (ended.size() > UNWRITTEN_MAX) {
            var _ = write();
        }
        return new Row(numbers.incrementAndGet(), call);
    }

    private void end(Row row, String outcome) {
        row.outcome = outcome;
        row.nanos = System.nanoTime() - row.spawnedNanos;
        ended.add(row);
    }

    /// Returns whether the file is still open.
    private synchronized boolean write() {
        if (isClosed) {
            ended.clear();
            return false;
        }
        try {
            for (int left = ended.size(); left > 0; left--) {
                out.append(JSON.std.asString(ended.remove().fields())).append('\n');
            }
            out.flush();
        } catch (IOException e) {
            giveUp(e);
        }
        return !isClosed;
    }

    private void giveUp(IOException cause) {
        if (!isClosed) {
            messages.say("the report " + file + " is incomplete: " + cause.getMessage());
        }
        isClosed = true;
    }

    /// Adds the calls that have no outcome yet.
    @Override
    public synchronized void close() {
        synchronized (running) {
            running.forEach(row -> end(row, "unfinished"));
            running.clear();
        }
        try (out) {
            var _ = write();
        } catch (IOException e) {
            giveUp(e);
        }
        isClosed = true;
    }

    private static final class Row {
        final long number;
        final String function;
        final CallName name;
        final Instant spawned = Instant.now();
        final long spawnedNanos = System.nanoTime();
        volatile @Nullable String worker;
        volatile int attempts;
        volatile long runNanos;
        volatile Optional<Failure> failure = Optional.empty();
        String outcome = "";
        long nanos;

        Row(long number, Call<?> call) {
            this.number = number;
            function = call.function().name();
            name = new CallName(call);
        }

        Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("format", FORMAT);
            fields.put("call", number);
            fields.put("function", function);
            name.text().ifPresent(it -> fields.put("name", it));
            fields.put("outcome", outcome);
            Optional.ofNullable(worker).ifPresent(it -> fields.put("worker", it));
            fields.put("attempts", attempts);
            fields.put("spawned", spawned.truncatedTo(ChronoUnit.MILLIS).toString());
            fields.put("millis", TimeUnit.NANOSECONDS.toMillis(nanos));
            if (runNanos > 0) {
                fields.put("runMillis", TimeUnit.NANOSECONDS.toMillis(runNanos));
            }
            failure.ifPresent(it -> {
                fields.put("code", it.code());
                if (it instanceof Failure.Threw threw) {
                    fields.put("exception", threw.thrown().type());
                }
                fields.put("failure", it.message());
            });
            return fields;
        }
    }
}
