package dev.hypha.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.bench.calls.Payload;
import dev.hypha.bench.support.BenchFunctionsCalls;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalTransport;
import dev.hypha.spi.NodeReadings;
import dev.hypha.spi.RuntimeListener;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a call costs, in counts that do not depend on the machine. Raise a budget only for something that is worth it.
@Tag("process")
@Timeout(300)
class CallBudgetTest {
    private static final int OUTSTANDING = 64;
    private static final int CALLS = 100 * OUTSTANDING;
    private static final int ROUNDS = 12;

    /// Both nodes together, for one call.
    private record Budget(String name, Call<?> call, int allocatedBytes, int frames, int sentBytes) {}

    private static final List<Budget> BUDGETS = List.of(
            new Budget("local", on("here", BenchFunctionsCalls.add(40, 2)), 690, 0, 0),
            new Budget("ints", on("there", BenchFunctionsCalls.add(40, 2)), 870, 2, 60),
            new Budget(
                    "record",
                    on("there", BenchFunctionsCalls.echo(new Payload(7, "name", new byte[100]))),
                    2_350,
                    2,
                    294));

    private static Call<?> on(String node, Call<?> call) {
        return call.on(Placement.onNode(new NodeId(node)));
    }

    /// Without the second compiler, which removes allocations at moments of its own choosing.
    @Test
    void callsStayWithinTheirBudgets() throws Exception {
        try (ChildJvm jvm = JvmCommand.of(Counter.class)
                .options(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ActiveProcessorCount=2",
                        "-Xmx256m",
                        "-Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider")
                .start()) {
            String output = jvm.endsWith(0);
            System.out.println(output);
            for (Budget each : BUDGETS) {
                Map.of("allocated", each.allocatedBytes, "frames", each.frames, "sent", each.sentBytes)
                        .forEach((what, most) -> assertTrue(
                                Integer.parseInt(jvm.awaitGroup(each.name + " .*" + what + " (\\d+)")) <= most,
                                () -> each.name + " " + what + " has a budget of " + most + ":\n" + output));
            }
        }
    }

    /// Prints the least of several rounds, since class loading, timers and heartbeats only add to them.
    static final class Counter implements RuntimeListener {
        private final List<NodeReadings> nodes = new CopyOnWriteArrayList<>();

        @Override
        public void nodeStarted(NodeReadings node) {
            nodes.add(node);
        }

        void main() throws InterruptedException {
            try (LocalRuntime runtime = LocalRuntime.builder()
                    .node("here")
                    .node("there")
                    .transport(LocalTransport.TCP)
                    .listener(this)
                    .start()) {
                for (Budget each : BUDGETS) {
                    long[] least = {Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE};
                    for (int round = 0; round < ROUNDS; round++) {
                        long[] before = totals();
                        run(runtime, each.call);
                        long[] after = totals();
                        Arrays.setAll(least, i -> Math.min(least[i], (after[i] - before[i] + CALLS / 2) / CALLS));
                    }
                    System.out.println(
                            each.name + " allocated " + least[0] + " frames " + least[1] + " sent " + least[2]);
                }
            }
        }

        private static void run(LocalRuntime runtime, Call<?> call) throws InterruptedException {
            JoinHandle<?>[] handles = new JoinHandle<?>[OUTSTANDING];
            for (int done = 0; done < CALLS; done += OUTSTANDING) {
                Arrays.setAll(handles, _ -> runtime.spawn(call));
                for (JoinHandle<?> each : handles) {
                    while (!each.isDone()) { // a wait in join() would allocate, more or less often
                        LockSupport.parkNanos(50_000);
                    }
                    var _ = each.join();
                }
            }
        }

        private long[] totals() {
            var traffic = nodes.getFirst().transport().plus(nodes.getLast().transport());
            return new long[] {
                ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes(),
                traffic.framesSent(),
                traffic.bytesSent()
            };
        }
    }
}
