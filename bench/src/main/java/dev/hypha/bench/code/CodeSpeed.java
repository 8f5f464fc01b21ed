package dev.hypha.bench.code;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.InTurns;
import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.Units;
import dev.hypha.wasm.Wasm;
import dev.hypha.wasm.WasmOptions;
import example.bench.Texts;
import example.bench.TextsCalls;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;

/// Measures shared values, units and WebAssembly on a worker in another JVM. Each line has our time, that of the
/// limit, and their ratio.
public final class CodeSpeed {
    private static final int CALLERS = 64;
    private static final int FILE_BYTES = Size.of(256 << 20, 1 << 20);
    private static final int ROUNDS = Size.of(5, 1);
    private static final String TEXT = "words ".repeat(16) + "last";

    private final Path folder;
    private final DeployKey key = DeployKey.generate();
    private final String endpoint = "tcp://127.0.0.1:" + Ports.free(1).getFirst();

    private CodeSpeed(Path folder) throws IOException {
        this.folder = folder;
    }

    /// Measures and prints.
    ///
    /// @param args none; the worker gets its configuration file
    public static void main(String[] args) throws Exception {
        if (args.length == 1) {
            BenchJvm.runAndEnd(() -> {
                var _ = ClusterRuntime.builder()
                        .config(ClusterConfig.load(Path.of(args[0]), Map.of()))
                        .start();
                BenchJvm.answer("ready");
                BenchJvm.awaitEnd();
            });
        }
        try (TempFolder folder = TempFolder.create()) {
            new CodeSpeed(folder.path()).run();
        }
        GuestSpeed.run();
    }

    private void run() throws Exception {
        Path config = Files.write(
                folder.resolve("worker.properties"),
                List.of(
                        "cluster=bench",
                        "listen=" + endpoint,
                        "coordination.algorithm=single",
                        "blobs.folder=" + folder.resolve("blobs"),
                        "units.folder=" + folder.resolve("units"),
                        "units.trusted-keys=" + key.publicKey()));
        long begun = System.nanoTime();
        try (BenchJvm worker = BenchJvm.start(List.of(), CodeSpeed.class, config)) {
            var _ = worker.read();
            double start = (System.nanoTime() - begun) / 1e9;
            try (ClusterRuntime client = client()) {
                check(client, TextsCalls.length(TEXT), "100");
                deployments(client, start);
                calls(client);
                firstFetch(client);
            }
        }
    }

    private ClusterRuntime client() {
        return ClusterRuntime.builder()
                .cluster("bench")
                .client()
                .peers(endpoint)
                .connectTimeout(Duration.ofMinutes(1))
                .start();
    }

    private static void check(DistributedRuntime client, Call<String> call, String expected)
            throws InterruptedException {
        Figures.check("the result", expected, client.spawn(call).join());
    }

    private void deployments(DistributedRuntime client, double start) throws Exception {
        Path classes = Path.of(
                Texts.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path jar = Files.isDirectory(classes) ? classes : Files.copy(classes, folder.resolve("texts.jar"));
        for (int number = 1; number <= 2; number++) {
            Deployment unit = Deployment.of("texts:" + number, jar);
            String version = "texts:" + number;
            print(
                    "deployment " + number + " to first result; a worker's start",
                    Figures.seconds(() -> {
                        activate(client, unit, version);
                        check(client, TextsCalls.length(TEXT).in("texts"), "100");
                    }),
                    start);
        }
        Path large = Files.write(folder.resolve("large.wasm"), GuestSpeed.largeModule(Size.of(1000, 10)));
        print(
                "a module of 1 MB to first result; 3 s",
                Figures.seconds(() -> {
                    activate(client, Deployment.of("large:1", large), "large:1");
                    check(client, Wasm.text("large", "run").call(""), "");
                }),
                3);
        Path words = Files.write(folder.resolve("words.wasm"), GuestSpeed.words());
        activate(client, WasmOptions.DEFAULT.reusable().deploying("words:1", words), "words:1");
    }

    private void activate(DistributedRuntime client, Deployment unit, String version) throws InterruptedException {
        Units.of(client).deploy(unit, key);
        Units.of(client).activate(version, key);
    }

    private static void calls(DistributedRuntime client) throws Exception {
        InTurns.Action plain = () -> check(client, TextsCalls.length(TEXT), "100");
        try (Share<List<String>> texts = Sharing.of(client).put(List.of(TEXT))) {
            InTurns.compare(
                    "call with a shared value; plain call",
                    CALLERS,
                    () -> check(client, TextsCalls.lengthAt(texts.ref(), 0), "100"),
                    plain);
        }
        InTurns.compare(
                "call in a unit; plain call",
                CALLERS,
                () -> check(client, TextsCalls.length(TEXT).in("texts"), "100"),
                plain);
        var count = Wasm.text("words", "count");
        for (int callers : new int[] {1, CALLERS}) {
            InTurns.compare(
                    "call of a reused module; plain, " + callers + " at a time",
                    callers,
                    () -> check(client, count.call(TEXT), "17"),
                    plain);
        }
    }

    private void firstFetch(DistributedRuntime owner) throws Exception {
        byte[] bytes = new byte[FILE_BYTES];
        new SplittableRandom(1).nextBytes(bytes);
        Path file = Files.write(folder.resolve("model"), bytes);
        List<Double> ours = new ArrayList<>();
        List<Double> bare = new ArrayList<>();
        try (Share<MemorySegment> model = Sharing.of(owner).file(file)) {
            for (int round = 0; round < ROUNDS; round++) {
                try (ClusterRuntime reader = client()) {
                    check(reader, TextsCalls.length(TEXT), "100");
                    ours.add(Figures.seconds(() -> Figures.check(
                            "the size",
                            (long) FILE_BYTES,
                            Sharing.of(reader).get(model.ref()).byteSize())));
                }
                bare.add(Figures.seconds(() -> copyWithHash(file)));
            }
        }
        print("first fetch of 256 MB; socket with SHA-256", Figures.median(ours), Figures.median(bare));
    }

    /// Stores nothing, unlike a fetch.
    private static void copyWithHash(Path file) throws Exception {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            FutureTask<Boolean> sending = new FutureTask<>(() -> {
                try (SocketChannel out = server.accept();
                        FileChannel in = FileChannel.open(file)) {
                    for (long at = 0; at < in.size(); ) {
                        at += in.transferTo(at, in.size() - at, out);
                    }
                }
                return true;
            });
            Thread.ofPlatform().start(sending);
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            try (SocketChannel in = SocketChannel.open(server.getLocalAddress())) {
                for (ByteBuffer piece = ByteBuffer.allocate(1 << 20); in.read(piece.clear()) >= 0; ) {
                    hash.update(piece.flip());
                }
            }
            Figures.check("the sender's end", true, sending.get() && hash.digest().length == 32);
        }
    }

    private static void print(String what, double ours, double limit) {
        Figures.row(what + ", in s", ours, limit, ours / limit);
    }
}
