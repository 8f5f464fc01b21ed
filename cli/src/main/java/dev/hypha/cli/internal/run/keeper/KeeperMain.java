package dev.hypha.cli.internal.run.keeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.core.internal.bridge.OutputBuffer;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// The parent of a worker on a host. Its first carrier is its own input and output. Later ones come through
/// [RelayMain] to a port of loopback, so that not even a crash leaves a file.
///
/// It ends with its worker after a farewell, or when the command has been silent for too long. It passes SIGTERM on,
/// and stays while the worker drains, whose calls may travel through it.
public final class KeeperMain {
    private static final Duration SECRET_MAX = Duration.ofSeconds(30);
    private static final int STRANGERS_MAX = 16;

    /// How long the command may take to confirm the end of a worker that was stopped.
    private static final Duration LAST_WORD_MAX = Duration.ofSeconds(2);

    private final Process worker;
    private final boolean outlivesCarrier;
    private final PrintWriter input;
    private final OutputBuffer printed = new OutputBuffer(System::nanoTime);
    private final KeptOutput kept = new KeptOutput();
    private final AtomicLong missedHeartbeats = new AtomicLong();
    private final CountDownLatch ending = new CountDownLatch(1);
    private final Semaphore strangers = new Semaphore(STRANGERS_MAX);
    private final AtomicReference<Optional<CarrierSession>> carrier = new AtomicReference<>(Optional.empty());

    /// Whether the farewell has followed the worker's end. An earlier one comes from a program that was killed, and
    /// whatever has killed that may take its `srun` next.
    private volatile boolean endsInOrder;

    private KeeperMain(Process worker, boolean outlivesCarrier) {
        this.worker = worker;
        this.outlivesCarrier = outlivesCarrier;
        input = new PrintWriter(worker.getOutputStream(), true, UTF_8);
    }

    /// The arguments of `java` that start a keeper.
    ///
    /// @param outlivesCarrier whether the command can come back on another carrier
    /// @param ofWorker those that start its worker
    public static List<String> javaArguments(
            String hyphaJars, Duration grace, boolean outlivesCarrier, List<String> ofWorker) {
        List<String> arguments = smallJvm(hyphaJars, KeeperMain.class);
        arguments.add(Long.toString(WorkerMain.missedHeartbeatsMax(grace)));
        arguments.add(Boolean.toString(outlivesCarrier));
        arguments.addAll(ofWorker);
        return arguments;
    }

    static List<String> smallJvm(String hyphaJars, Class<?> main) {
        List<String> arguments = new ArrayList<>(
                List.of("-Xms8m", "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        arguments.addAll(List.of("-cp", hyphaJars, main.getName()));
        return arguments;
    }

    /// Starts the worker before all else, because the user waits for that.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(Arrays.copyOfRange(arguments, 1, arguments.length)).redirectErrorStream(true);
        builder.command()
                .set(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        HiddenVariables.reveal(builder.environment());
        KeeperMain keeper = new KeeperMain(builder.start(), Boolean.parseBoolean(arguments[1]));
        System.exit(keeper.run(Long.parseLong(arguments[0])));
    }

    /// Returns the exit code, by which a job of Slurm knows that nobody may be left to free it.
    private int run(long missedHeartbeatsMax) throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            kept.add(
                    Note.Kind.ADDRESS,
                    String.join(
                            " ",
                            Long.toString(ProcessHandle.current().pid()),
                            Integer.toString(server.getLocalPort())));
            StreamThread.start("worker", this::followWorker);
            Runtime.getRuntime().addShutdownHook(StreamThread.unstarted("stop", this::stopWorker));
            StreamThread.start("carrier", () -> serveFirst(server));
            while (!ending.await(WorkerMain.HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS)) {
                if (missedHeartbeats.incrementAndGet() > missedHeartbeatsMax) {
                    break; // the worker has counted as far, and ends by itself
                }
            }
            if (!worker.waitFor(WorkerMain.endingMax(true))) {
                worker.descendants().forEach(ProcessHandle::destroyForcibly);
                worker.toHandle().destroyForcibly();
            }
        }
        return endsInOrder ? 0 : WorkerMain.DESERTED;
    }

    private void stopWorker() throws InterruptedException {
        worker.toHandle().destroy();
        worker.waitFor();
        var _ = ending.await(LAST_WORD_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void followWorker() throws InterruptedException {
        Thread reader = StreamThread.start("output", () -> {
            try (OutputStream to = printed.newStream(UTF_8)) {
                String port = MarkedLines.next(worker.getInputStream(), WorkerMain.READY, to);
                kept.add(Note.Kind.READY, port);
                worker.getInputStream().transferTo(to);
            }
        });
        while (!worker.waitFor(WorkerMain.OUTPUT_PERIOD)) {
            kept.takeIfRoom(printed);
        }
        reader.join(WorkerMain.LAST_OUTPUT_MAX);
        kept.take(printed);
        kept.add(Note.Kind.EXIT, Integer.toString(worker.exitValue()));
        if (worker.exitValue() == WorkerMain.DESERTED) {
            Thread.sleep(WorkerMain.LAST_OUTPUT_MAX); // a suspended program reads the notes later
            end();
        }
    }

    private void serveFirst(ServerSocket server) throws IOException {
        try (CarrierSession first = session(System.in, new FileOutputStream(FileDescriptor.out))) {
            byte[] secret = first.read(OutputStream.nullOutputStream()).line().getBytes(UTF_8);
            StreamThread.start("accept", () -> accept(server, secret));
            serve(first);
        } finally {
            if (!outlivesCarrier || !kept.wasConfirmed()) { // without that, the command cannot find this keeper
                end();
            }
        }
    }

    private void accept(ServerSocket server, byte[] secret) throws IOException, InterruptedException {
        while (true) {
            strangers.acquire();
            Socket socket = server.accept();
            StreamThread.start("carrier", () -> {
                try (socket) {
                    if (beginsWith(socket, secret)) {
                        socket.setTcpNoDelay(true);
                        try (CarrierSession next = session(socket.getInputStream(), socket.getOutputStream())) {
                            serve(next);
                        }
                    }
                }
            });
        }
    }

    /// Other users of the host can reach the port too.
    private boolean beginsWith(Socket socket, byte[] secret) throws IOException {
        try {
            socket.setSoTimeout((int) SECRET_MAX.toMillis());
            byte[] given = socket.getInputStream().readNBytes(secret.length);
            socket.setSoTimeout(0);
            return MessageDigest.isEqual(secret, given);
        } finally {
            strangers.release();
        }
    }

    private CarrierSession session(InputStream in, OutputStream out) {
        return CarrierSession.ofKeeper(in, out, () -> missedHeartbeats.set(0));
    }

    /// Reads on when writing has failed, because the farewell of a killed program comes after that.
    private void serve(CarrierSession session) throws IOException {
        carrier.getAndSet(Optional.of(session)).ifPresent(CarrierSession::close);
        StreamThread.start("notes", () -> sendNotes(session));
        while (true) {
            Note note = session.read(OutputStream.nullOutputStream());
            missedHeartbeats.set(0);
            kept.confirm(note.number());
            switch (note.kind()) {
                case INPUT -> input.println(note.text());
                case END_OF_INPUT -> input.close();
                case FAREWELL -> {
                    if (ending.getCount() > 0) { // the shell in front of the carrier repeats it
                        endsInOrder = !worker.isAlive();
                    }
                    end();
                }
                default -> throw new IOException("the command cannot send " + note.kind());
            }
        }
    }

    private void sendNotes(CarrierSession session) throws InterruptedException {
        long sent = 0;
        while (carrier.get().equals(Optional.of(session))) {
            Note next = kept.after(sent, WorkerMain.HEARTBEAT);
            session.send(next);
            sent = next.number();
        }
    }

    private void end() {
        ending.countDown();
        input.close();
    }
}
