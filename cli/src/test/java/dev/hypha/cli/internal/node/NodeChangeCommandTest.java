package dev.hypha.cli.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.cli.ShopCalls;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What operators change of running nodes, with mutual TLS and a policy.
@Timeout(180)
class NodeChangeCommandTest {
    private static final String POLICY = """
            rules:
              - name: all-call
                effect: allow
                principals: ["spiffe://shop/*/*"]
                functions: ["*"]
                permissions: [call, read-state]
              - name: operators
                effect: allow
                principals: ["spiffe://shop/client/operator"]
                permissions: [administer, drain]
            """;
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private static LiveCluster cluster;
    private static ClusterRuntime client;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = new LiveCluster(folder, POLICY);
        cluster.node("a", "labels: {zone: eu-1, disk: ssd}", "taints: [old:PreferNoSchedule]");
        cluster.node("b");
        client = cluster.client("web");
        cluster.issueClient("operator");
        cluster.issueClient("web2");
        cluster.awaitMet();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Said succeed(String... command) {
        Said said = cluster.as("operator", command);
        assertEquals(0, said.code(), said::toString);
        return said;
    }

    /// Waits until a call would go to a node, or to none.
    private static void awaitChosen(Optional<NodeId> node, Placement placement) {
        Call<String> call = ShopCalls.order("never", "4000-1234").on(placement);
        Await.until(() -> client.explain(call).chosen().equals(node));
    }

    @Test
    void aCordonedNodeGetsNoNewCalls() throws IOException, InterruptedException {
        Placement zone = Placement.selecting("zone = eu-1");
        awaitChosen(Optional.of(A), zone);
        assertEquals(
                "node a is cordoned; labels: disk=ssd,zone=eu-1; taints:"
                        + " old:PreferNoSchedule,hypha.dev/cordoned:NoSchedule",
                succeed("node", "cordon", "a").out().strip());
        awaitChosen(Optional.empty(), zone);
        awaitChosen(Optional.of(A), Placement.onNode(A));
        assertTrue(succeed("node", "cordon", "a").out().endsWith("PreferNoSchedule,hypha.dev/cordoned:NoSchedule\n"));
        Await.until(() -> succeed("node", "ls").out().contains("hypha.dev/cordoned:NoSchedule"));
        Map<String, Object> json =
                JSON.std.mapFrom(succeed("node", "uncordon", "a", "-o", "json").out());
        assertEquals(
                Map.of(
                        "node",
                        "a",
                        "labels",
                        Map.of("zone", "eu-1", "disk", "ssd"),
                        "taints",
                        List.of("old:PreferNoSchedule")),
                json);
        awaitChosen(Optional.of(A), zone);
    }

    @Test
    void theListShowsWhichCodeTheWorkersRun() throws IOException {
        Map<String, Object> json =
                JSON.std.mapFrom(succeed("node", "ls", "-o", "json").out());
        Map<?, ?> first = (Map<?, ?>) ((List<?>) json.get("nodes")).getFirst();
        String code = String.valueOf(first.get("applicationCode"));
        assertTrue(code.matches("[0-9a-f]{8}"), json::toString);
        String table = succeed("node", "ls").out();
        assertTrue(table.lines().anyMatch(line -> line.startsWith("a ") && line.contains(code)), table);
    }

    @Test
    void labelsAndTaintsAreChanged() {
        succeed("node", "label", "b", "tier=gold", "rack='7'");
        awaitChosen(Optional.of(B), Placement.selecting("tier = gold, rack = 7"));
        succeed("node", "taint", "b", "spot:noschedule", "kind=batch:NoExecute");
        awaitChosen(Optional.empty(), Placement.selecting("tier = gold"));
        assertTrue(succeed("node", "taint", "b", "kind=night:NoExecute", "spot:NoSchedule-")
                .out()
                .endsWith("taints: kind=night:NoExecute\n"));
        succeed("top", "--once"); // operators are not kept away
        succeed("node", "taint", "b", "kind-");
        awaitChosen(Optional.of(B), Placement.selecting("tier = gold"));
        assertTrue(succeed("node", "label", "b", "tier-", "rack-").out().endsWith("labels: none; taints: none\n"));
        awaitChosen(Optional.empty(), Placement.selecting("tier = gold"));
    }

    @Test
    void anOperatorMayHaveSeveralCommandsRunning() throws IOException {
        try (ClusterRuntime first = cluster.client("busy")) {
            assertEquals("busy", first.self().id().name());
            while (true) {
                Said said = cluster.as("busy", "node", "ls", "--all");
                assertEquals(0, said.code(), said::toString);
                if (said.out().contains("busy--")) { // the node that answers may not have heard of it yet
                    return;
                }
            }
        }
    }

    @Test
    void whoMayNotAdministerIsTold() {
        Said denied = cluster.as("web2", "node", "cordon", "a");
        assertEquals(1, denied.code(), denied::toString);
        assertTrue(denied.err().contains("web2 may not use the permission administer"), denied.err());
    }

    @Test
    void whatIsWrongIsSaid() {
        Said nobody = cluster.as("operator", "node", "cordon", "c");
        assertEquals("hypha: there is no node 'c'; there are a, b", nobody.err().strip());
        assertEquals(1, nobody.code());
        Said restricted = cluster.as("operator", "node", "label", "a", "node.hypha.dev/tier=gold");
        assertTrue(restricted.err().contains("HYP-AUTH-005"), restricted.err());
        assertEquals(1, restricted.code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "label a zone",
                "label a =x",
                "label a -",
                "label a",
                "taint a spot",
                "taint a spot:Never",
                "taint a spot:Never-",
                "cordon",
                "uncordon a b"
            })
    void wrongUsageIsToldBeforeAnythingIsAsked(String typed) {
        Said said = cluster.run(("node " + typed + " --peer tcp://127.0.0.1:1").split(" "));
        assertEquals(2, said.code(), said::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cordon", "uncordon", "label", "taint", "ls", "drain"})
    void everyCommandHasHelp(String command) {
        Said said = cluster.run("node", command, "--help");
        assertEquals(0, said.code(), said::toString);
        assertTrue(said.out().startsWith("Usage: hypha node " + command), said.out());
    }

    @Test
    void oneFolderStandsForTheFilesOfACertificate() {
        String folder = cluster.folder("operator").toString();
        String peer = cluster.peer();
        Said typed = cluster.run("node", "ls", "--peer", peer, "--directory", folder);
        assertEquals(0, typed.code(), typed::toString);
        Map<String, String> environment =
                Map.of("HYPHA_PEERS", "\"" + peer + "\"", "HYPHA_SECURITY_DIRECTORY", "'" + folder + "'\r");
        Said set = cluster.run(environment, "node", "ls");
        assertEquals(0, set.code(), set::toString);
        Said files =
                cluster.run(Map.of("HYPHA_SECURITY_DIRECTORY", "/nowhere"), cluster.words("operator", "node", "ls"));
        assertEquals(0, files.code(), files::toString);
    }

    @Test
    void aMistypedVariableIsNamedOnce() {
        String warning = "hypha: HYP-CONF-001 environment variable HYPHA_PEER is not a setting and is ignored; did"
                + " you mean HYPHA_PEERS?";
        Map<String, String> environment = Map.of("HYPHA_PEER", cluster.peer());
        Said without = cluster.run(environment, "node", "ls");
        assertEquals(2, without.code(), without::toString);
        assertEquals(warning, without.err().lines().findFirst().orElseThrow());
        Said with = cluster.run(environment, cluster.words("operator", "node", "ls"));
        assertEquals(0, with.code(), with::toString);
        assertEquals(List.of(warning), with.err().lines().toList());
    }
}
