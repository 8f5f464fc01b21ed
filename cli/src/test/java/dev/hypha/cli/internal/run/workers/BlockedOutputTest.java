package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.run.keeper.CarrierSession;
import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.WorkerOutput;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.CommonOptions;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.security.SpiffeId;
import dev.hypha.transport.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    /// More than a carrier may be silent for, and the three notes of the start.
    private static final int HEARTBEATS = 16;

    @Test
    void aBlockedStandardErrorIsNotTakenForABrokenConnection() throws Exception {
        Process toCommand = new ProcessBuilder("cat").start();
        Process toKeeper = new ProcessBuilder("cat").start();
        Carrier carrier = new Carrier(toCommand, toKeeper, Carrier.Ending.KILL);
        Pager pager = new Pager();
        AtomicInteger logins = new AtomicInteger();
        Host.WayBack wayBack = _ -> {
            logins.incrementAndGet();
            throw new IOException("no second login");
        };
        Endpoint.Tcp listen = new Endpoint.Tcp("127.0.0.1", 0);
        KeptWorker worker = new KeptWorker(
                new Host.Kept(
                        carrier,
                        new Host.Addresses(listen, "127.0.0.1", "127.0.0.1"),
                        Duration.ZERO,
                        Optional.of(wayBack)),
                Duration.ofSeconds(1),
                new KeeperOutput(new WorkerOutput("one", new Messages(new PrintStream(pager, true, UTF_8))), _ -> {}),
                new WorkerList());
        try (CarrierSession keeper =
                CarrierSession.ofCommand(toKeeper.getInputStream(), toCommand.getOutputStream(), () -> {})) {
            keeper.send(new Note(Note.Kind.ADDRESS, 1, "keeper"));
            keeper.send(new Note(Note.Kind.OUTPUT, 2, "hello"));
            worker.assign(new Assignment(
                    new RunAuthority().issue(SpiffeId.Role.NODE, "one"),
                    listen,
                    "127.0.0.1",
                    Duration.ofSeconds(1),
                    CommonOptions.of(List.of()),
                    new Assignment.Traits(Map.of(), Map.of()),
                    Map.of(),
                    Map.of()));
            for (int heartbeats = 0; heartbeats < HEARTBEATS; heartbeats++) {
                Note note = assertDoesNotThrow(
                        () -> keeper.read(OutputStream.nullOutputStream()), "the carrier was killed");
                assertTrue(note.number() < 2, "a line that is not shown yet must stay with the keeper");
                keeper.send(new Note(Note.Kind.ALIVE, 2, ""));
            }
            keeper.send(new Note(Note.Kind.EXIT, 3, "0"));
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
