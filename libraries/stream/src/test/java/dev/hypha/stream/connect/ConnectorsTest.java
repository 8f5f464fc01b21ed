package dev.hypha.stream.connect;

import static dev.hypha.stream.Bags.assertSameBag;
import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.stream.DataType;
import dev.hypha.stream.RunningStream;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamJob;
import dev.hypha.stream.StreamSpec;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import dev.hypha.text.Options;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ConnectorsTest {
    @TempDir
    Path folder;

    private final List<String> problems = new ArrayList<>();

    static StreamJob copy(Source<?> source, Sink<?> sink) {
        return StreamJob.of((in, out) -> in.events("in", View.class).to(out.sink("out")))
                .source("in", source)
                .sink("out", sink)
                .workers(1);
    }

    static void run(StreamJob job) throws InterruptedException {
        try (RunningStream running = job.start()) {
            running.join();
        }
    }

    static void assertFails(String part, StreamJob job) {
        String message = assertThrows(StreamException.class, () -> run(job)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private <T> T create(Map<String, Function<Options, T>> all, String type, Map<String, ?> values) {
        Options options = new Options("", values, problems::add);
        T part = Objects.requireNonNull(all.get(type)).apply(options);
        options.refuseUnknown();
        return part;
    }

    private Source<?> source(String type, Map<String, ?> values) {
        return create(new Connectors().sources(), type, values);
    }

    private Sink<?> sink(String type, Map<String, ?> values) {
        return create(new Connectors().sinks(), type, values);
    }

    @Test
    void aJobContinuesAfterItsBrokenLineIsCorrected() throws Exception {
        Files.writeString(folder.resolve("notes.txt"), "no events\n");
        Path file = Files.writeString(folder.resolve("a.tsv"), "page\tuser\tat\n/\t1\t0\n");
        try (var store = new MemoryCheckpointStore()) {
            Sink<?> sink = sink("files", Map.of("path", folder + "/out", "format", "CSV"));
            try (RunningStream job = copy(source("csv", Map.of("path", folder + "/*.tsv")), sink)
                    .exactlyOnce(store, Duration.ofMillis(50))
                    .start()) {
                await(() -> Files.exists(folder.resolve("out"))
                        && !FileSinkTest.files(folder.resolve("out")).isEmpty());
                Files.writeString(file, "/\ttwo\t0\n", StandardOpenOption.APPEND);
                String message = assertThrows(StreamException.class, job::join).getMessage();
                assertTrue(message.contains("line 3 of " + file + ": the field 'user' must be"), message);
            }
            Files.writeString(file, Files.readString(file).replace("two", "2"));
            run(copy(source("csv", Map.of("path", folder, "pattern", "*.tsv", "follow", "No", "separator", "\t")), sink)
                    .workers(3)
                    .exactlyOnce(store, Duration.ofMillis(50)));
        }
        assertEquals(List.of(), problems);
        assertSameBag(
                List.of(View.of("/", 1, 0), View.of("/", 2, 0)),
                new Readers<>(Csv.in(folder.resolve("out")), View.class, 1).drain().events,
                "");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void aJobThatWouldReadItsResultsForEverIsRefused() throws IOException {
        Sink<View> sink = FileSink.into(Files.createSymbolicLink(folder.resolve("link"), folder));
        assertFails("the input 'in' reads the results of the output 'out' again", copy(JsonLines.in(folder), sink));
        for (FileSource<?> source :
                List.of(JsonLines.in(folder).once(), JsonLines.in(folder).matching("*.log"))) {
            assertFalse(copy(source, sink).dryRun().notes().toString().contains("again; write"));
        }
    }

    @Test
    void aJobFileGetsAllMistakesOfItsConnectors() {
        String yaml = """
                kind: stream
                name: a
                sources:
                  a: {type: csv, path: ~/a, encoding: utf-9}
                  b: {type: text, path: b, pattern: '['}
                  c: {type: socket}
                sinks:
                  d: {type: files, path: d, format: xml}
                  e: {type: topic, topic: a b}
                """;
        String message = assertThrows(
                        StreamException.class, () -> StreamSpec.parse(yaml).dryRun())
                .getMessage();
        for (String part : List.of("'~/a'", "'utf-9'", "'['", "sources.c.port is missing", "'xml'", "'a b'")) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void aSourceRefusesEventsOfTheWrongType() {
        assertFails("HYP-STREAM-001", copy(TextLines.in(folder), FileSink.into(folder)));
        assertThrows(
                IllegalArgumentException.class, () -> Csv.<String>in(folder).check(DataType.of(String.class)));
    }

    @Test
    void exactlyOnceIsRefusedWithSocketsFunctionsAndTopics() throws IOException {
        try (var store = new MemoryCheckpointStore();
                var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<String, ?> socket =
                    Map.of("host", server.getInetAddress().getHostAddress(), "port", server.getLocalPort());
            for (StreamJob job : List.of(
                    copy(source("socket", socket), FileSink.into(folder)),
                    copy(JsonLines.in(folder), sink("socket", socket)),
                    copy(JsonLines.in(folder), sink("topic", Map.of("topic", "views"))),
                    copy(JsonLines.in(folder), FunctionSink.calling(_ -> RuntimeSinksTestCalls.greet(-1))))) {
                String message = assertThrows(
                                StreamException.class, job.exactlyOnce(store, Duration.ofSeconds(1))::start)
                        .getMessage();
                assertTrue(message.startsWith("HYP-STREAM-002"), message);
            }
        }
        assertEquals(List.of(), problems);
    }
}
