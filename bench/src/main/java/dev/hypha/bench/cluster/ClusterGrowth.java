package dev.hypha.bench.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.hypha.NodeInfo;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.membership.MembershipOptions;
import hypha.shaded.io.netty.util.internal.PlatformDependent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Measures what a node costs in clusters of several sizes. The nodes have default settings and use TCP. They share a
/// few JVMs, except for two that are killed and stopped.
public final class ClusterGrowth {
    private static final int JVMS = Size.of(3, 1);
    private static final Duration SETTLING = Duration.ofMillis(Size.of(20_000, 0));
    private static final Duration IDLE = Duration.ofMillis(Size.of(20_000, 100));

    private ClusterGrowth() {}

    /// Prints a table.
    ///
    /// @param arguments the numbers of nodes; by default 10 and 100
    public static void main(String[] arguments) throws Exception {
        Figures.header(
                "nodes",
                "s to form",
                "descriptors a node",
                "threads a node",
                "MB a node, heap and buffers",
                "% of a core a node, idle",
                "s until all know of a kill",
                "of a stop");
        for (String nodes :
                arguments.length > 0 ? List.of(arguments) : Size.isTiny() ? List.of("4") : List.of("10", "100")) {
            List<BenchJvm> jvms = new ArrayList<>();
            try {
                measure(Integer.parseInt(nodes), jvms);
            } finally {
                jvms.forEach(BenchJvm::close);
            }
        }
    }

    private static void measure(int nodes, List<BenchJvm> jvms) throws Exception {
        for (int jvm = 0; jvm < JVMS + 2; jvm++) {
            jvms.add(BenchJvm.start(List.of(), Host.class));
        }
        List<BenchJvm> hosts = jvms.subList(0, JVMS);
        int hosted = nodes - 2;
        var _ = ask(jvms, "usage"); // all have started
        double[] empty = ask(hosts, "usage");
        double forming = Figures.seconds(() -> {
            hosts.getFirst().write("start 0 1");
            String seed = hosts.getFirst().read().getFirst();
            for (int jvm = 0; jvm < JVMS; jvm++) {
                hosts.get(jvm)
                        .write("start " + Math.max(1, jvm * hosted / JVMS) + " " + (jvm + 1) * hosted / JVMS + " "
                                + seed);
            }
            jvms.get(JVMS).write("start " + hosted + " " + (hosted + 1) + " " + seed);
            jvms.get(JVMS + 1).write("start " + (hosted + 1) + " " + nodes + " " + seed);
            for (BenchJvm each : jvms) {
                var _ = each.read();
            }
            var _ = ask(jvms, "await " + nodes);
        });
        Thread.sleep(SETTLING);
        double before = processorSeconds(hosts);
        Thread.sleep(IDLE);
        double busy = (processorSeconds(hosts) - before) * 1000 / (double) IDLE.toMillis();
        double[] used = ask(hosts, "usage");
        double killed = Figures.seconds(() -> {
            jvms.getLast().close();
            var _ = ask(hosts, "await " + (nodes - 1));
        });
        double stopped = Figures.seconds(() -> {
            Figures.check(
                    "the status of kill",
                    0,
                    new ProcessBuilder(
                                    "kill",
                                    "-STOP",
                                    "" + jvms.get(JVMS).handle().pid())
                            .start()
                            .waitFor());
            var _ = ask(hosts, "await " + hosted);
        });
        Figures.row(
                nodes,
                forming,
                (used[0] - empty[0]) / hosted,
                (used[1] - empty[1]) / hosted,
                (used[2] - empty[2]) / hosted,
                100 * busy / hosted,
                killed,
                stopped);
    }

    private static double processorSeconds(List<BenchJvm> jvms) {
        return jvms.stream()
                .mapToDouble(jvm -> Figures.processorSeconds(jvm.handle()))
                .sum();
    }

    /// Gives each JVM an order, and adds up their answers.
    private static double[] ask(List<BenchJvm> jvms, String order) throws IOException, InterruptedException {
        for (BenchJvm each : jvms) {
            each.write(order);
        }
        double[] sums = new double[3];
        for (BenchJvm each : jvms) {
            List<String> values = each.read();
            for (int at = 0; at < values.size(); at++) {
                sums[at] += Double.parseDouble(values.get(at));
            }
        }
        return sums;
    }

    /// A JVM with nodes.
    static final class Host {
        /// The default times take 20 s for each death.
        private static final MembershipOptions HURRIED =
                new MembershipOptions(100, 40, 3, 40, 3, 600, 3, 3, 3_000, 100, 3_600_000, 16 * 1024);

        private final List<ClusterRuntime> nodes = new ArrayList<>();

        static void main() {
            BenchJvm.runAndEnd(() -> {
                builder("first").start().close(); // so that classes and their tables are not counted as a node's
                Host host = new Host();
                BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
                for (@Nullable String order = orders.readLine(); order != null; order = orders.readLine()) {
                    host.perform(List.of(order.split(" ", -1)));
                }
            });
        }

        private static ClusterRuntimeBuilder builder(String name) {
            ClusterRuntimeBuilder builder = ClusterRuntime.builder().node(name).listen("tcp://127.0.0.1:0");
            return Size.isTiny() ? builder.membership(HURRIED) : builder;
        }

        private void perform(List<String> order) throws InterruptedException {
            switch (order.getFirst()) {
                case "start" -> {
                    for (int number = Integer.parseInt(order.get(1));
                            number < Integer.parseInt(order.get(2));
                            number++) {
                        nodes.add(builder("node-" + number)
                                .peers(order.subList(3, order.size()).toArray(String[]::new))
                                .connectTimeout(Duration.ofMinutes(5))
                                .start());
                    }
                    BenchJvm.answer(nodes.getFirst().endpoint().orElseThrow());
                }
                case "await" -> {
                    for (ClusterRuntime node : nodes) {
                        while (!knowsOf(node, Integer.parseInt(order.get(1)))) {
                            Thread.sleep(20);
                        }
                    }
                    BenchJvm.answer(0);
                }
                default -> {
                    System.gc();
                    BenchJvm.answer(
                            ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                                    .getOpenFileDescriptorCount(),
                            ManagementFactory.getThreadMXBean().getThreadCount(),
                            (double) bytes() / 1e6);
                }
            }
        }

        private static long bytes() {
            return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                    + Math.max(0, PlatformDependent.usedDirectMemory())
                    + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                            .mapToLong(BufferPoolMXBean::getMemoryUsed)
                            .sum();
        }

        /// Whether a node can call so many workers, and takes all others for dead.
        private static boolean knowsOf(ClusterRuntime node, int count) {
            return node.view().nodes().stream()
                                    .filter(each -> each.state().isPresent())
                                    .count()
                            == count
                    && node.nodes().stream()
                                    .filter(each -> each.state() == NodeInfo.State.ACTIVE)
                                    .count()
                            == count;
        }
    }
}
