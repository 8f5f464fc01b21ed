package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// The last lines of a process's standard error that are not blank. It reads only what has arrived, and so needs no
/// thread. Thread safe.
final class LastLines {
    private static final int KEPT = 20;
    private static final int LINE_BYTES_MAX = 1 << 16;

    /// A process that has filled the pipe waits for so long.
    private static final Duration READ_PERIOD = Duration.ofSeconds(1);

    private final Process process;
    private final Deque<String> lines = new ArrayDeque<>();
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();

    private LastLines(Process process) {
        this.process = process;
    }

    static LastLines of(Process process) {
        LastLines last = new LastLines(process);
        last.readLater();
        return last;
    }

    private void readLater() {
        RunThreads.after(READ_PERIOD, () -> {
            read();
            if (process.isAlive()) {
                readLater();
            }
        });
    }

    private synchronized void read() {
        try {
            InputStream errors = process.getErrorStream();
            for (byte each : errors.readNBytes(errors.available())) {
                if (each == '\n' || each == '\r') {
                    endLine();
                } else if (begun.size() < LINE_BYTES_MAX) {
                    begun.write(each);
                }
            }
        } catch (IOException e) {
            // Its process was killed.
        }
    }

    private void endLine() {
        String line = begun.toString(UTF_8);
        begun.reset();
        if (!line.isBlank() && lines.add(line) && lines.size() > KEPT) {
            lines.remove();
        }
    }

    synchronized List<String> lines() {
        read();
        return Stream.concat(lines.stream(), Stream.of(begun.toString(UTF_8)).filter(rest -> !rest.isBlank()))
                .toList();
    }
}
