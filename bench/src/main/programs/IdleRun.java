import module java.base;
import dev.hypha.*;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cli.internal.run.keeper.CarrierSession;
import dev.hypha.cli.internal.run.keeper.Note;
import dev.hypha.cli.internal.run.worker.Assignment;
import dev.hypha.cli.internal.run.worker.RunPolicy;
import dev.hypha.cli.internal.run.worker.WorkerList;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.ConnectionInfo;
import dev.hypha.transport.Endpoint;

/// The program of IdleWorkers: IdleRun WORKERS SECONDS. It measures the one real worker, and plays the others.
class IdleRun {
    /// The sockets of the worker, and the milliseconds of processor time that it and its keeper have used.
    @DistributedFunction
    static long[] usage() throws IOException {
        ProcessHandle worker = ProcessHandle.current();
        long sockets = 0;
        for (File each : new File("/proc/self/fd").listFiles()) {
            Path link = each.toPath();
            sockets += Files.isSymbolicLink(link) && Files.readSymbolicLink(link).toString().startsWith("socket:") ? 1 : 0;
        }
        return new long[] {sockets, millis(worker) + millis(worker.parent().orElseThrow())};
    }

    static long millis(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toMillis();
    }

    public static void main(String[] arguments) throws Exception {
        int workers = Integer.parseInt(arguments[0]);
        Duration time = Duration.ofSeconds(Long.parseLong(arguments[1]));
        ClusterRuntime runtime = (ClusterRuntime) DistributedRuntime.open();
        NodeId real = workersOf(runtime).getFirst();
        serveStandIns();
        while (workersOf(runtime).size() < workers) Thread.sleep(100);
        Call<long[]> usage = IdleRunCalls.usage().on(Placement.onNode(real));
        runtime.spawn(usage).join();
        received(runtime, real);
        Thread.sleep(time);

        long bytesBefore = received(runtime, real);
        long[] before = runtime.spawn(usage).join();
        Thread.sleep(time);
        long[] after = runtime.spawn(usage).join();
        IO.println("idle: " + (received(runtime, real) - bytesBefore) / (double) time.toSeconds() + " " + after[0] + " "
                + 100.0 * (after[1] - before[1]) / time.toMillis());
    }

    static List<NodeId> workersOf(ClusterRuntime runtime) {
        return runtime.nodes().stream()
                .filter(node -> node.runsCalls() && node.state() == NodeInfo.State.ACTIVE)
                .map(NodeInfo::id)
                .toList();
    }

    /// Through its carrier, and on all its connections.
    static long received(ClusterRuntime runtime, NodeId worker) throws IOException, InterruptedException {
        return Files.size(Path.of("carrier")) + runtime.operator().asking(List.of(worker)).connections().answered()
                .get(worker).stream().mapToLong(ConnectionInfo::bytesReceived).sum();
    }

    static void serveStandIns() throws IOException {
        ServerSocket server = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
        Files.move(Files.writeString(Path.of("port.draft"), "" + server.getLocalPort()), Path.of("port"));
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    Socket carrier = server.accept();
                    Thread.ofPlatform().daemon().start(() -> playWorker(carrier));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /// Answers as a keeper does, for a node in this JVM that is set up as a worker is.
    static void playWorker(Socket socket) {
        try (socket) {
            CarrierSession carrier = CarrierSession.ofCommand(socket.getInputStream(), socket.getOutputStream(), () -> {});
            OutputStream nothing = OutputStream.nullOutputStream();
            carrier.read(nothing);
            Assignment given = Assignment.parse(carrier.read(nothing).text());
            WorkerList list = new WorkerList();
            ClusterRuntime node = list.newMember(given.credentials(), true, WorkerList.OUTAGE_MAX)
                    .reconnectGrace(given.grace())
                    .listen(given.listen())
                    .advertise(new Endpoint.Tcp(given.address(), 0).toString())
                    .policy(RunPolicy.get())
                    .start();
            carrier.send(new Note(Note.Kind.ADDRESS, 1, "none"));
            carrier.send(new Note(Note.Kind.READY, 2, "" + ((Endpoint.Tcp) node.endpoint().orElseThrow()).port()));
            for (Note note = carrier.read(nothing); note.kind() == Note.Kind.INPUT; note = carrier.read(nothing)) {
                list.read(note.text(), worker -> dialler -> dialler.connect(worker.inner()));
                carrier.send(new Note(Note.Kind.ALIVE, 2, ""));
            }
        } catch (IOException e) {
            // The run has ended.
        }
    }
}
