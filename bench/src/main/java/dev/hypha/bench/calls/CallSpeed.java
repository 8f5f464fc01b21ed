package dev.hypha.bench.calls;

import dev.hypha.bench.PeersPlugin;
import dev.hypha.bench.calls.CallLoad.Shape;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/// Compares systems that run a function in another JVM on loopback. Each system has two JVMs of its own.
public final class CallSpeed {
    private static final String LIMIT = "netty-echo";
    private static final String FLOOR = "netty-codec-vt";
    private static final Duration WARM_UP =
            Duration.ofMillis(Size.of(1000 * Integer.getInteger("hypha.bench.warm-up", 20), 1));
    private static final Duration CELL =
            Duration.ofMillis(Size.of(1000 * Integer.getInteger("hypha.bench.seconds", 3), 20));
    private static final List<Shape> SHAPES = Stream.of(
                    new Shape("record of 100 B", 100, List.of(1, 64, 1024)),
                    new Shape("two ints", 0, List.of(1, 64, 1024)),
                    new Shape("record of 10 KB", 10 << 10, List.of(1, 64)),
                    new Shape("record of 1 MB", 1 << 20, List.of(1)))
            .filter(shape -> shape.name().matches(System.getProperty("hypha.bench.calls", ".*")))
            .toList();

    private record Cell(String shape, int outstanding) {}

    private record Speed(double perSecond, double p50Micros, double p99Micros, double processorMicros) {}

    private CallSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the systems, such as `hypha:uds` and `netty-echo`; by default Hypha, Netty and all peers
    public static void main(String[] arguments) throws Exception {
        List<String> systems = arguments.length > 0
                ? List.of(arguments)
                : Stream.concat(Stream.of("hypha", LIMIT, FLOOR), peers().map(CallSystem.Peer::name))
                        .toList();
        Map<Cell, Map<String, Speed>> cells = new LinkedHashMap<>();
        for (String system : systems) {
            System.out.println("measuring " + system);
            measure(system)
                    .forEach((cell, speed) -> cells.computeIfAbsent(cell, _ -> new LinkedHashMap<>())
                            .put(system, speed));
        }
        Figures.header(
                "call",
                "outstanding",
                "system",
                "thousand/s",
                "p50 µs",
                "p99 µs",
                "CPU µs a call",
                systems.getFirst() + " / this");
        cells.forEach((cell, speeds) -> speeds.forEach((system, speed) -> Figures.row(
                cell.shape,
                cell.outstanding,
                system,
                speed.perSecond / 1000,
                speed.p50Micros,
                speed.p99Micros,
                speed.processorMicros,
                speeds.values().iterator().next().perSecond / speed.perSecond)));
    }

    private static Stream<CallSystem.Peer> peers() {
        return ServiceLoader.load(CallSystem.Peer.class).stream().map(ServiceLoader.Provider::get);
    }

    private static Optional<CallSystem.Peer> peer(String name) {
        return peers().filter(peer -> peer.name().equals(name)).findAny();
    }

    private static CallSystem create(String name) {
        if (name.equals(LIMIT) || name.equals(FLOOR)) {
            return new BareNetty(name.equals(FLOOR));
        } else if (name.equals("hypha") || name.startsWith("hypha:")) {
            return new PeersPlugin(name.replaceFirst("hypha:?", ""));
        }
        return peer(name)
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no system '" + name + "'; a peer needs --peers"));
    }

    private static Map<Cell, Speed> measure(String system) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(Size.isTiny() ? List.of() : List.of("-Xms2g", "-Xmx4g"));
        peer(system).ifPresent(peer -> options.addAll(peer.jvmOptions()));
        int port = Ports.free(1).getFirst();
        Map<Cell, Speed> speeds = new LinkedHashMap<>();
        try (TempFolder folder = TempFolder.create()) {
            Files.createDirectory(folder.path().resolve("out"));
            try (BenchJvm server = BenchJvm.start(options, Server.class, system, port, folder.path())) {
                var _ = server.read();
                try (BenchJvm client = BenchJvm.start(
                        options,
                        Client.class,
                        system,
                        port,
                        folder.path(),
                        server.handle().pid())) {
                    for (Shape shape : SHAPES) {
                        for (int outstanding : shape.outstanding()) {
                            double[] values = client.read().stream()
                                    .mapToDouble(Double::parseDouble)
                                    .toArray();
                            speeds.put(
                                    new Cell(shape.name(), outstanding),
                                    new Speed(values[0], values[1], values[2], values[3]));
                        }
                    }
                }
            }
        }
        return speeds;
    }

    /// The JVM that runs the functions.
    static final class Server {
        private Server() {}

        static void main(String[] arguments) throws IOException, InterruptedException {
            create(arguments[0]).serve(Integer.parseInt(arguments[1]), Path.of(arguments[2]));
            BenchJvm.answer("ready");
            BenchJvm.awaitEnd();
            System.exit(0);
        }
    }

    /// The JVM that calls.
    static final class Client {
        private Client() {}

        static void main(String[] arguments) {
            BenchJvm.runAndEnd(() -> {
                CallSystem system = create(arguments[0]);
                system.connect(Integer.parseInt(arguments[1]), Path.of(arguments[2]));
                measure(system, ProcessHandle.of(Long.parseLong(arguments[3])).orElseThrow());
            });
        }

        private static void measure(CallSystem system, ProcessHandle server)
                throws InterruptedException, ExecutionException {
            List<Map.Entry<Shape, Integer>> cells = SHAPES.stream()
                    .flatMap(shape -> shape.outstanding().stream().map(count -> Map.entry(shape, count)))
                    .toList();
            for (int pass = 0; pass < 2; pass++) {
                for (var cell : cells) {
                    var _ = new CallLoad(system, cell.getKey())
                            .run(cell.getValue(), WARM_UP.dividedBy(2L * cells.size()));
                }
            }
            for (var cell : cells) {
                CallLoad load = new CallLoad(system, cell.getKey());
                double before = Figures.processorSeconds(server) + Figures.processorSeconds(ProcessHandle.current());
                CallLoad.Result result = load.run(cell.getValue(), CELL);
                double used =
                        Figures.processorSeconds(server) + Figures.processorSeconds(ProcessHandle.current()) - before;
                BenchJvm.answer(
                        (double) result.calls() / result.seconds(),
                        result.p50Micros(),
                        result.p99Micros(),
                        1e6 * used / (double) result.calls());
            }
        }
    }
}
