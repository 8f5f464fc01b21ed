package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.security.SpiffeId;
import dev.hypha.transport.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// The test plays the keeper, behind a carrier of one `cat` for each direction.
@Tag("large")
@Timeout(300)
@DisabledOnOs(OS.WINDOWS)
class BlockedOutputTest {
    /// More than a carrier may be silent for.
    private static final int HEARTBEATS = 13;

    @Test
    void aBlockedStandardErrorIsNotTakenForABrokenConnection() throws Exception {
        Carrier carrier = new Carrier(new ProcessBuilder("cat").start(), new ProcessBuilder("cat").start());
        Pager pager = new Pager();
        AtomicInteger logins = new AtomicInteger();
        Host.WayBack wayBack = _ -> {
            logins.incrementAndGet();
            throw new IOException("no second login");
        };
        KeptWorker worker = new KeptWorker(
                carrier,
                wayBack,
                new WorkerOutput("one", new Messages(new PrintStream(pager, true, UTF_8))),
                new WorkerList());
        try {
            OutputStream keeper = carrier.process().getOutputStream();
            new Note(Note.Kind.ADDRESS, 1, "keeper").writeTo(keeper);
            new Note(Note.Kind.OUTPUT, 2, "hello").writeTo(keeper);
            worker.assign(new Assignment(
                    new RunAuthority().issue(SpiffeId.Role.NODE, "one"),
                    new Endpoint.Tcp("127.0.0.1", 0),
                    "127.0.0.1",
                    Duration.ofSeconds(1),
                    Map.of(),
                    Map.of()));
            for (int heartbeats = 0; heartbeats < HEARTBEATS; ) {
                Note note = assertDoesNotThrow(
                        () -> Note.read(carrier.feeder().getInputStream(), OutputStream.nullOutputStream()),
                        "the carrier was killed");
                heartbeats += note.number() == 2 ? 1 : 0;
            }
            new Note(Note.Kind.EXIT, 3, "0").writeTo(keeper);
            pager.reads.complete(null);
            assertEquals("exit code 0", worker.awaitEnd());
            assertEquals("[one] hello", pager.shown.toString(UTF_8).strip());
            assertEquals(0, logins.get());
        } finally {
            pager.reads.complete(null);
            carrier.kill();
        }
    }

    private static final class Pager extends OutputStream {
        final CompletableFuture<Void> reads = new CompletableFuture<>();
        final ByteArrayOutputStream shown = new ByteArrayOutputStream();

        @Override
        public void write(int next) {
            reads.join();
            shown.write(next);
        }
    }
}
