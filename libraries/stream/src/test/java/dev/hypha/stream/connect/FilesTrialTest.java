package dev.hypha.stream.connect;

import static dev.hypha.stream.Bags.assertSameBag;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.Count;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.View;
import dev.hypha.stream.Window;
import dev.hypha.stream.Windows;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Many files, many lines and fast rotations. The build runs short forms, and `-Dhypha.trial=true` the full ones.
@Timeout(900)
@Tag("trial")
class FilesTrialTest {

    @TempDir
    Path folder;

    @Test
    void filesNeedLittleStateAndOldOnesMayStillGrow() throws IOException {
        int files = Trial.size(2000, 100_000);
        for (int file = 0; file < files; file++) {
            Files.writeString(folder.resolve("f" + file), file + "x".repeat(100) + "\n");
        }
        Readers<String> readers = new Readers<>(TextLines.in(folder), String.class, 2).round();
        assertTrue(readers.supplies.size() <= 2 * 513);
        assertTrue(readers.supplies.containsValue(Source.Supply.UNAVAILABLE), "waiting files hold event time");
        assertEquals(files, Set.copyOf(readers.drain().events).size());
        int bytes = readers.positions().stream()
                .mapToInt(position -> position.length)
                .sum();
        System.out.println("trial: " + files + " files have positions of " + bytes + " bytes");
        assertTrue(bytes < 17 * files, bytes + " bytes");
        readers.restore(3);
        readers.drain().now += 60_000;
        assertTrue(readers.drain().supplies.size() <= 3 * 32);
        Files.writeString(folder.resolve("f0"), "more\n", StandardOpenOption.APPEND);
        Files.move(folder.resolve("f1"), folder.resolve("g1"));
        readers.now += 60_000;
        assertEquals(
                List.of("more"), readers.drain().events.stream().skip(files).toList());
    }

    @Test
    void filesAreCountedCompletely() throws Exception {
        int lines = Trial.size(24_000, 20_000_000);
        for (int file = 0; file < 12; file++) {
            try (var out = Files.newBufferedWriter(folder.resolve(file + ".jsonl"))) {
                for (int line = file; line < lines; line += 12) {
                    out.write("{\"page\":\"/" + line % 100 + "\",\"user\":" + line + ",\"at\":\""
                            + Instant.ofEpochMilli(line) + "\"}\n");
                }
            }
        }
        AtomicLong counted = new AtomicLong();
        Sink<Count<String, Window>> sum = _ -> counts -> counts.forEach(each -> counted.addAndGet(each.count()));
        Duration before = processorTime();
        ConnectorsTest.run(StreamJob.of((in, out) -> in.events("in", View.class)
                        .timedBy(View::at, Duration.ZERO)
                        .keyBy(String.class, View::page)
                        .window(Windows.tumbling(Duration.ofSeconds(10)))
                        .count("views")
                        .to(out.sink("out", sum)))
                .source("in", JsonLines.in(folder).once())
                .workers(2));
        System.out.println("trial: " + lines + " lines took " + processorTime().minus(before) + " of processor time");
        assertEquals(lines, counted.get());
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Test
    void filesThatRotateDuringReadsLoseAndRepeatNothing() throws Exception {
        for (int run = 0; run < Trial.size(3, 150); run++) {
            Path home = Files.createDirectory(folder.resolve("run" + run));
            Readers<String> readers = new Readers<>(TextLines.in(home), String.class, 2);
            FutureTask<List<String>> writing = new FutureTask<>(() -> writeAndRotate(home));
            Thread.ofPlatform().start(writing);
            while (!writing.isDone()) {
                readers.round();
            }
            assertSameBag(writing.get(), readers.drain().events, "run " + run);
        }
    }

    private static List<String> writeAndRotate(Path home) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        Path log = home.resolve("log");
        for (int turn = 0; turn < 20; turn++) {
            for (int line = 0; line < 3; line++) {
                lines.add(turn + "." + line);
                Files.writeString(log, lines.getLast() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                Thread.sleep(1);
            }
            for (int old = turn; old > 0; old--) {
                Files.move(home.resolve("log." + old), home.resolve("log." + (old + 1)));
            }
            if (turn % 2 == 0) {
                Files.move(log, home.resolve("log.1"));
            } else {
                Files.copy(log, home.resolve("log.1"));
                Files.writeString(log, "");
            }
        }
        return lines;
    }
}
