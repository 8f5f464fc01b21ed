package dev.hypha.bench.calls;

import dev.hypha.bench.PeersPlugin;
import dev.hypha.bench.calls.CallLoad.Shape;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.BenchJvms;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.Release;
import dev.hypha.bench.support.Runs;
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
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/// Compares systems that run a function in another JVM on loopback. Each system has two JVMs of its own.
public final class CallSpeed {
    private static final String LIMIT = "netty-echo";
    private static final String FLOOR = "netty-codec-vt";
    private static final Duration WARM_UP =
            Duration.ofMillis(Size.of(1000 * Integer.getInteger("hypha.bench.warm-up", 20), 1));
    private static final Duration CELL =
            Duration.ofMillis(Size.of(1000 * Integer.getInteger("hypha.bench.seconds", 1), 20));
    private static final List<Shape> SHAPES = Stream.of(
                    new Shape("record of 100 B", 100, List.of(1, 64, 1024)),
                    new Shape("two ints", 0, List.of(1, 64, 1024)),
                    new Shape("record of 10 KB", 10 << 10, List.of(1, 64)),
                    new Shape("record of 1 MB", 1 << 20, List.of(1)))
            .filter(shape -> shape.name().matches(System.getProperty("hypha.bench.calls", ".*")))
            .toList();

    private static final List<Cell> CELLS = SHAPES.stream()
            .flatMap(shape -> shape.outstanding().stream().map(count -> new Cell(shape, count)))
            .toList();

    private record Cell(Shape shape, int outstanding) {}

    private record Speed(double thousandsPerSecond, double p50Micros, double p99Micros, double processorMicros) {
        static Speed of(List<Double> values) {
            return new Speed(values.get(0), values.get(1), values.get(2), values.get(3));
        }
    }

    private CallSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the systems, such as `hypha:uds` and `netty-echo`; by default Hypha, Netty and all peers
    public static void main(String[] arguments) throws Exception {
        List<String> systems = arguments.length > 0
                ? List.of(arguments)
                : Stream.concat(Stream.of("hypha", LIMIT, FLOOR), peers().map(CallSystem.Peer::name))
                        .toList();
        try (TempFolder folder = TempFolder.create();
                BenchJvms jvms = new BenchJvms()) {
            List<BenchJvm> clients = new ArrayList<>();
            for (String system : systems) {
                System.out.println("warming up " + system);
                clients.add(start(system, folder.path(), jvms));
            }
            Runs.describe();
            printDetails(systems, printThroughput(systems, clients));
        }
    }

    private static Map<Cell, Runs<Speed>> printThroughput(List<String> systems, List<BenchJvm> clients)
            throws Exception {
        Figures.header(Stream.concat(
                        Stream.of("call", "outstanding", systems.getFirst() + ", thousand/s"),
                        systems.stream().skip(1).map(each -> "/ " + each))
                .toArray(String[]::new));
        Map<Cell, Runs<Speed>> cells = new LinkedHashMap<>();
        for (Cell cell : CELLS) {
            Runs<Speed> runs = Runs.alternate(clients, client -> Speed.of(client.ask(CELLS.indexOf(cell))));
            List<Object> row = new ArrayList<>(
                    List.of(cell.shape.name(), cell.outstanding, runs.spread(0, Speed::thousandsPerSecond)));
            for (int other = 1; other < systems.size(); other++) {
                row.add(runs.ratioTo(other, Speed::thousandsPerSecond));
            }
            Figures.row(row.toArray());
            cells.put(cell, runs);
        }
        return cells;
    }

    private static void printDetails(List<String> systems, Map<Cell, Runs<Speed>> cells) {
        Figures.header("call", "outstanding", "system", "p50 µs", "p99 µs", "CPU µs a call");
        cells.forEach((cell, runs) -> {
            for (int each = 0; each < systems.size(); each++) {
                Figures.row(
                        cell.shape.name(),
                        cell.outstanding,
                        systems.get(each),
                        runs.median(each, Speed::p50Micros),
                        runs.median(each, Speed::p99Micros),
                        runs.median(each, Speed::processorMicros));
            }
        });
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

    /// Returns the client of a system, once that is warm.
    private static BenchJvm start(String system, Path folder, BenchJvms jvms) throws IOException, InterruptedException {
        List<String> options =
                new ArrayList<>(Size.isTiny() ? List.of() : List.of("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"));
        peer(system).ifPresent(peer -> options.addAll(peer.jvmOptions()));
        options.addAll(Release.jvmOptions(system, folder));
        String name = Release.withoutRelease(system);
        int port = Ports.free(1).getFirst();
        Files.createDirectories(folder.resolve("out"));
        BenchJvm server = jvms.whenReady(BenchJvm.start(options, Server.class, name, port, folder));
        return jvms.whenReady(BenchJvm.start(
                options, Client.class, name, port, folder, server.handle().pid()));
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

        private static void measure(CallSystem system, ProcessHandle server) throws Exception {
            for (int pass = 0; pass < 2; pass++) {
                for (Cell cell : CELLS) {
                    var _ = new CallLoad(system, cell.shape)
                            .run(cell.outstanding, WARM_UP.dividedBy(2L * CELLS.size()));
                }
            }
            DoubleSupplier processorSeconds =
                    () -> Figures.processorSeconds(server) + Figures.processorSeconds(ProcessHandle.current());
            BenchJvm.serve(number -> {
                CallLoad load = new CallLoad(system, CELLS.get(number).shape);
                double before = processorSeconds.getAsDouble();
                CallLoad.Result result = load.run(CELLS.get(number).outstanding, CELL);
                double calls = (double) result.calls();
                return List.of(
                        calls / result.seconds() / 1000,
                        result.p50Micros(),
                        result.p99Micros(),
                        1e6 * (processorSeconds.getAsDouble() - before) / calls);
            });
        }
    }
}
