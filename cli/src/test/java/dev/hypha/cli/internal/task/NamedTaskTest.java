package dev.hypha.cli.internal.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.JoinHandle;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.cli.ParcelsCalls;
import dev.hypha.cli.Shop;
import dev.hypha.cli.ShopCalls;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An operator finds the one call of many by the name that its caller gave it.
@Timeout(120)
class NamedTaskTest {
    private static final String POLICY = """
            rules:
              - name: all
                effect: allow
                principals: ["spiffe://shop/*/*"]
                functions: ["*"]
                permissions: [call, read-state]
            """;

    private static LiveCluster cluster;
    private static ClusterRuntime client;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new LiveCluster(folder, POLICY);
        cluster.node("a");
        client = cluster.client("web");
        cluster.issueClient("reader");
        cluster.awaitMet();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /// Runs a command again until it prints something: calls take their time to arrive.
    private static String until(String text, String... command) {
        return Await.value(
                        () -> {
                            Said said = cluster.as("reader", command);
                            assertEquals(0, said.code(), said::toString);
                            return said;
                        },
                        said -> said.out().contains(text))
                .out();
    }

    private static List<Object> names(String json) throws IOException {
        List<Object> names = new ArrayList<>();
        for (Object each : (List<?>) JSON.std.mapFrom(json).get("tasks")) {
            names.add(((Map<?, ?>) each).get("name"));
        }
        return names;
    }

    @Test
    void oneOfManyIsFoundByItsName() throws InterruptedException, IOException {
        List<JoinHandle<String>> orders = new ArrayList<>();
        for (int i = 1; i <= 20; i++) {
            orders.add(client.spawn(ShopCalls.order("many", "4000-1234").named("Orders-" + i + ".csv")));
        }
        until("\"total\" : 20", "task", "ls", "--name", "orders", "-o", "json");
        String found = until("3/7 packing  Orders-17.csv\n", "task", "ls", "--name", " orders-17");
        assertEquals(2, found.lines().count(), found);
        assertTrue(found.lines().findFirst().orElseThrow().endsWith("  NAME"), found);
        assertTrue(found.contains(orders.get(16).id() + "  dev.hypha.cli.Shop.order"), found);
        assertEquals(
                "no such task runs or waits",
                until("no such", "task", "ls", "--name", "orders-21").strip());
        assertEquals(List.of("Orders-3.csv"), names(until("Orders-3", "task", "ls", "--name", "S-3", "-o", "json")));

        String id = orders.get(16).id().toString();
        assertTrue(until(id, "task", "explain", id).startsWith("task " + id + " [Orders-17.csv]\non node a: "));
        until("\"name\" : \"Orders-17.csv\"", "task", "explain", id, "-o", "json");
        assertTrue(until(id, "task", "stack", id).contains("dev.hypha.cli.Shop.order [Orders-17.csv] on node a: "));
        until("\"name\" : \"Orders-17.csv\"", "task", "stack", id, "-o", "json");
        assertTrue(until(id, "task", "describe", id).matches("(?s).*\nname +Orders-17\\.csv\n.*"));
        Shop.open("many");
        for (JoinHandle<String> each : orders) {
            each.join();
        }
    }

    @Test
    void aTableWithoutNamesHasNoColumnForThem() throws InterruptedException, IOException {
        JoinHandle<Void> counting = client.spawn(ShopCalls.count("unnamed"));
        String table = until(counting.id().toString(), "task", "ls", "--function", "Shop.count");
        assertTrue(table.lines().findFirst().orElseThrow().endsWith("  PROGRESS"), table);
        assertEquals(
                Collections.singletonList(null),
                names(until("Shop.count", "task", "ls", "--function", "Shop.count", "-o", "json")));
        Shop.open("unnamed");
        counting.join();
    }

    @Test
    void theChildrenOfATaskAreToldApart() throws InterruptedException {
        JoinHandle<Void> sending = client.spawn(ParcelsCalls.send("parcels").named("C:\\parcels\n\u001b[31m"));
        String id = sending.id().toString();
        String described = until("[the second parcel]", "task", "describe", id);
        assertTrue(described.contains(" dev.hypha.cli.Shop.order [the first parcel]\n"), described);
        assertTrue(described.contains("  C:\\parcels  [31m\n"), described);
        Shop.open("parcels");
        sending.join();
    }
}
