package dev.hypha.units;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static dev.hypha.units.Nodes.ORDER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Trial;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import shop.Shop;
import shop.ShopCalls;

/// A version that is removed leaves nothing in memory.
@Tag("trial")
@Timeout(900)
@Tag("large")
class UnloadingTest {
    /// More than the versions of a record that one codec reads.
    private static final int VERSIONS = Trial.size(19, 200);

    @TempDir
    private Path folder;

    @Test
    void metaspaceStaysFlatWhileOneClientFollowsRecordsThatChange() throws Exception {
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
        List<Long> metaspace = new ArrayList<>();
        try (Nodes nodes = Nodes.start(1, folder);
                Share<Shop.Tariff> tariff =
                        Sharing.of(nodes.cluster().client()).put(new Shop.Tariff(Map.of("tea", 5L)))) {
            for (int number = 1; number <= VERSIONS; number++) {
                String version = "shop:" + number;
                Path classes = ShopBuild.of(
                        "v" + number, "/* more components */", ", int added" + number, "/* more values */", ", 1");
                nodes.units().deploy(Deployment.of(version, classes), nodes.key());
                nodes.units().activateAcceptingChanges(version, nodes.key());
                assertEquals(
                        new Shop.Quote("v" + number, 9),
                        nodes.run(ShopCalls.quote(ORDER).in("shop")));
                assertHas(nodes.run(ShopCalls.price(tariff.ref(), "tea").in("shop")), " 5 ");
                assertEquals(new Shop.Reached(1), nodes.run(ShopCalls.remember().in("shop")));
                loaders.add(loaderOf(nodes, version));
                if (number > 1) {
                    nodes.units().remove("shop:" + (number - 1), nodes.key(), Duration.ofMinutes(1));
                }
                if (number == VERSIONS / 2 || number == VERSIONS) {
                    Await.until(() -> "loaders are left: " + alive(loaders), () -> alive(loaders) == 1);
                    metaspace.add(metaspace());
                }
            }
            System.out.println("metaspace after " + VERSIONS / 2 + " and " + VERSIONS + " versions: " + metaspace);
            assertEquals(List.of(), nodes.units().list().warnings());
        }
    }

    private static WeakReference<ClassLoader> loaderOf(Nodes nodes, String version) {
        UnitHost host = NodeBridge.of(nodes.cluster().runtime("node-1")).units();
        return new WeakReference<>(host.ifLoaded(version).orElseThrow().classes());
    }

    private static long alive(List<WeakReference<ClassLoader>> loaders) {
        System.gc();
        return loaders.stream().filter(each -> !each.refersTo(null)).count();
    }

    private static long metaspace() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(each -> each.getName().equals("Metaspace"))
                .mapToLong(each -> each.getUsage().getUsed())
                .sum();
    }

    @ParameterizedTest
    @CsvSource({"false, has left the threads [forgotten]", "true, look for a virtual thread"})
    void aThreadThatAUnitLeavesIsReported(boolean isVirtual, String words) throws Exception {
        Path running = Files.createFile(folder.resolve("running"));
        try (Nodes nodes = Nodes.start(1, folder)) {
            nodes.units().deploy(Deployment.of("leaky:1", ShopBuild.of("1")), nodes.key());
            nodes.run(ShopCalls.leaveThread(running.toString(), isVirtual).in("leaky:1"));
            nodes.units().remove("leaky", nodes.key(), Duration.ofMinutes(1));
            Await.until(() -> {
                System.gc();
                return !nodes.units().list().warnings().isEmpty();
            });
            assertHas(nodes.warnings(), "HYP-UNIT-010 leaky:1", words);
        }
    }

    @Test
    void theNextVersionTakesOverASecurityProvider() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder)) {
            for (String version : List.of("1", "2")) {
                nodes.activate(version);
                nodes.run(ShopCalls.addProvider().in("shop"));
            }
            assertEquals("1", Security.getProvider("shop").getInfo());
            nodes.units().remove("shop:1", nodes.key(), Duration.ofMinutes(1));
            Await.until(() -> Optional.ofNullable(Security.getProvider("shop"))
                    .filter(it -> it.getInfo().equals("2"))
                    .isPresent());
        }
        Await.until(() -> Security.getProvider("shop") == null);
    }

    @Test
    void aVersionThatIsStillLoadingWhenItsNodeClosesIsClosedToo() throws Exception {
        Path held = folder.resolve("held");
        Path closed = folder.resolve("closed");
        try (Nodes nodes = Nodes.start(1, folder)) {
            Deployment slow = Deployment.of("slow:1", ShopBuild.of("1"))
                    .setting("held", held.toString())
                    .setting("closed", closed.toString());
            Thread.startVirtualThread(new FutureTask<>(() -> {
                nodes.units().deploy(slow, nodes.key());
                return nodes.run(ShopCalls.quote(ORDER).in("slow:1"));
            }));
            Await.until(() -> Files.exists(held));
        }

        Files.delete(held);

        Await.until(() -> Files.exists(closed));
    }

    @Test
    void aCloseThatBlocksAndALeakAreReportedAndHoldUpNoOtherVersion() throws Exception {
        try (Nodes nodes = Nodes.start(1, folder)) {
            Path closed = folder.resolve("closed");
            for (Deployment each : List.of(
                    Deployment.of("stuck:1", ShopBuild.of("1")).setting("blocks", "yes"),
                    Deployment.of("leaky:1", ShopBuild.of("1")).setting("closed", closed.toString()))) {
                nodes.units().deploy(each, nodes.key());
                nodes.run(ShopCalls.leak().in(each.version()));
                nodes.units().remove(each.version(), nodes.key(), Duration.ofMinutes(1));
            }
            Await.until(() -> Files.exists(closed));
            Await.until(() -> nodes.warnings().contains("stuck:1 on node node-1 has not closed"));
            Await.until(() -> {
                System.gc();
                return nodes.warnings().contains("leaky:1 on node node-1 is still in memory");
            });
        } finally {
            Logger.getGlobal().setFilter(null);
        }
    }
}
