package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Reads a stream to its end, and keeps its last lines that are not blank. Thread safe.
final class LastLines {
    private static final int KEPT = 20;

    private final Deque<String> lines = new ArrayDeque<>();
    private final Thread reader;

    private LastLines(InputStream stream) {
        reader = WorkerProcess.thread("errors").unstarted(() -> read(stream));
    }

    static LastLines of(InputStream stream) {
        LastLines last = new LastLines(stream);
        last.reader.start();
        return last;
    }

    private void read(InputStream stream) {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(stream, UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                add(line);
            }
        } catch (IOException e) {
            // Its process was killed.
        }
    }

    private synchronized void add(String line) {
        if (!line.isBlank() && lines.add(line) && lines.size() > KEPT) {
            lines.remove();
        }
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    void awaitEnd() throws InterruptedException {
        reader.join(WorkerMain.LAST_OUTPUT_MAX);
    }
}
