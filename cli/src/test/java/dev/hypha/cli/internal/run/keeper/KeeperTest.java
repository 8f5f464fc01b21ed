package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.OutputBuffer;
import dev.hypha.testkit.internal.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeeperTest {
    @Test
    void aNoteThatIsCutAtAnyByteIsSkipped() throws IOException {
        String cut = new Note(Note.Kind.OUTPUT, 1, "some text").line();
        Note whole = new Note(Note.Kind.OUTPUT, 2, " \r größer " + Note.FAREWELL.line());
        for (int length = 0; length < cut.length(); length++) {
            String bytes = cut.substring(0, length) + "Connection reset\n" + whole.line() + "\n";
            assertEquals(whole, read(reader(new ByteArrayInputStream(bytes.getBytes(UTF_8)))));
        }
    }

    private static CarrierReader reader(InputStream in) {
        return new CarrierReader(in, _ -> {});
    }

    private static Note read(CarrierReader reader) throws IOException {
        return reader.next(OutputStream.nullOutputStream());
    }

    @Test
    void onlyABoundedAmountIsSentBeyondWhatTheCommandHasShown() throws Exception {
        KeptOutput kept = new KeptOutput();
        int lines = 2_000;
        for (int i = 0; i < lines; i++) {
            kept.add(Note.Kind.OUTPUT, "x".repeat(4_000));
        }

        long sent = 0;
        while (kept.after(sent, Duration.ZERO).kind() == Note.Kind.OUTPUT) {
            sent++;
        }
        kept.confirm(1);

        assertTrue(sent > 0 && sent < lines / 2, "sent " + sent);
        assertEquals(sent + 1, kept.after(sent, Duration.ZERO).number());
    }

    @Test
    void linesBeyondTheBoundAreCounted() throws Exception {
        AtomicLong nanos = new AtomicLong();
        OutputBuffer buffer = new OutputBuffer(() -> nanos.addAndGet(1_000_000_000));
        OutputStream printed = buffer.newStream(UTF_8);
        KeptOutput kept = new KeptOutput();
        byte[] line = ("x".repeat(3_999) + "\n").getBytes(UTF_8);
        int lines = 2 * KeptOutput.SIZE_MAX / line.length;
        for (int i = 0; i < lines; i++) {
            printed.write(line);
            kept.takeIfRoom(buffer);
        }

        Note note = kept.after(0, Duration.ZERO);
        while (note.kind() == Note.Kind.OUTPUT) {
            kept.confirm(note.number());
            kept.takeIfRoom(buffer);
            note = kept.after(0, Duration.ZERO);
        }

        assertEquals(Note.Kind.DROPPED, note.kind());
        assertEquals(lines, note.number() - 1 + Long.parseLong(note.text()));
    }

    private static Process keeperOf(String... worker) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.command()
                .addAll(KeeperMain.javaArguments(
                        System.getProperty("java.class.path"), Duration.ofMinutes(5), true, List.of(worker)));
        return command.start();
    }

    /// Ends with its input.
    static final class Worker {
        private Worker() {}

        public static void main(String[] arguments) throws IOException {
            var _ = System.in.readAllBytes();
        }
    }

    /// When all processes of a login node are killed, the farewell can get through just before `srun` dies.
    @Test
    @Tag("process")
    void theFarewellOfAKilledProgramLeavesItToAJobToCancelItself() throws Exception {
        Process keeper = keeperOf("-cp", System.getProperty("java.class.path"), Worker.class.getName());
        try {
            new Note(Note.Kind.SECRET, 0, "right").writeTo(keeper.getOutputStream());
            Note.FAREWELL.writeTo(keeper.getOutputStream());
            keeper.getOutputStream().close();

            assertEquals(WorkerMain.DESERTED, keeper.waitFor());
        } finally {
            keeper.destroyForcibly();
        }
    }

    @Test
    @Tag("process")
    void theExitCodeWaitsForACarrierThatKnowsTheSecret() throws Exception {
        Process keeper = keeperOf("-no-such-option");
        try {
            Note secret = new Note(Note.Kind.SECRET, 0, "right");
            secret.writeTo(keeper.getOutputStream());
            keeper.getOutputStream().flush();
            int port = Integer.parseInt(
                    read(reader(keeper.getInputStream())).text().split(" ", -1)[1]);
            new Note(Note.Kind.INPUT, 1, "").writeTo(keeper.getOutputStream());
            keeper.getOutputStream().close();

            try (Socket wrong = new Socket(InetAddress.getLoopbackAddress(), port);
                    Socket right = new Socket(InetAddress.getLoopbackAddress(), port)) {
                new Note(Note.Kind.SECRET, 0, "a wrong one").writeTo(wrong.getOutputStream());
                assertThrows(IOException.class, () -> read(reader(wrong.getInputStream())));
                secret.writeTo(right.getOutputStream());
                CarrierReader notes = reader(right.getInputStream());
                Note exit = Await.value(() -> read(notes), it -> it.kind() == Note.Kind.EXIT);
                assertEquals("1", exit.text());
                Note.FAREWELL.writeTo(right.getOutputStream());
                Await.until(() -> !keeper.isAlive());
                assertEquals(0, keeper.exitValue());
            }
        } finally {
            keeper.destroyForcibly();
        }
    }
}
