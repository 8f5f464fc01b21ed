package dev.hypha.bench.calls;

import dev.hypha.Call;
import dev.hypha.bench.support.BenchFunctions;
import dev.hypha.bench.support.BenchFunctionsCalls;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.cluster.ClusterRuntime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Times the first call between two new JVMs whose nodes are ready, for several kinds of arguments.
public final class FirstCall {
    private static final int TURNS = Size.of(5, 1);

    private enum Kind {
        TWO_INTS,
        RECORD,
        RECORD_WITH_A_MAP,
        LIST_OF_RECORDS,

        THOUSAND_RECORDS
    }

    private FirstCall() {}

    /// Prints a table.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<Kind, List<Double>> times = new TreeMap<>();
        for (int turn = 0; turn < TURNS; turn++) {
            for (Kind kind : Kind.values()) {
                try (BenchJvm server = BenchJvm.start(List.of(), Server.class);
                        BenchJvm client = BenchJvm.start(
                                List.of(), Client.class, kind, server.read().getFirst())) {
                    times.computeIfAbsent(kind, _ -> new ArrayList<>())
                            .add(Double.parseDouble(client.read().getFirst()));
                }
            }
        }
        double ints = Figures.median(times.values().iterator().next());
        Figures.header("first call", "median ms", "time / two ints");
        times.forEach((kind, each) -> Figures.row(
                kind.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                1e3 * Figures.median(each),
                Figures.median(each) / ints));
    }

    /// The JVM that runs the function.
    static final class Server {
        private Server() {}

        static void main() {
            BenchJvm.runAndEnd(() -> {
                try (var node = ClusterRuntime.builder()
                        .cluster("bench")
                        .listen("tcp://127.0.0.1:0")
                        .start()) {
                    BenchJvm.answer(node.endpoint().orElseThrow());
                    BenchJvm.awaitEnd();
                }
            });
        }
    }

    /// The JVM that calls.
    static final class Client {
        private Client() {}

        static void main(String[] arguments) {
            Kind kind = Kind.valueOf(arguments[0]);
            BenchJvm.runAndEnd(() -> {
                try (var node = ClusterRuntime.builder()
                        .cluster("bench")
                        .client()
                        .peers(arguments[1])
                        .start()) {
                    BenchJvm.answer(Figures.seconds(() -> {
                        var _ = node.spawn(call(kind)).join();
                    }));
                }
            });
        }

        private static Call<?> records(int count) {
            return BenchFunctionsCalls.echoAll(
                    List.copyOf(Collections.nCopies(count, new BenchFunctions.Labelled(7, Map.of()))));
        }

        private static Call<?> call(Kind kind) {
            return switch (kind) {
                case TWO_INTS -> BenchFunctionsCalls.add(40, 2);
                case RECORD -> BenchFunctionsCalls.echo(new Payload(7, "payload-name", new byte[100]));
                case RECORD_WITH_A_MAP ->
                    BenchFunctionsCalls.echoLabelled(new BenchFunctions.Labelled(7, Map.of("zone", "eu")));
                case LIST_OF_RECORDS -> records(10);
                case THOUSAND_RECORDS -> records(1_000);
            };
        }
    }
}
