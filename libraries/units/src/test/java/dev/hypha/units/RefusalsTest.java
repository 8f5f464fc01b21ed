package dev.hypha.units;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static dev.hypha.units.Nodes.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.NodeId;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ConfigException;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTest;
import dev.hypha.testkit.cluster.TestCluster;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a worker refuses, while the active version keeps serving.
@Timeout(240)
class RefusalsTest {
    @TempDir
    private Path folder;

    private static void assertNeverInitialized(String version) {
        assertNull(System.getProperty("shop.initialized." + version));
    }

    private static long refusals(TestCluster cluster) {
        return NodeBridge.of(cluster.runtime("node-1"))
                .metrics()
                .read("hypha.units.refused")
                .get("");
    }

    @ClusterTest(nodes = 1)
    void aWorkerWithDefaultSettingsTakesNoCode(TestCluster cluster) throws InterruptedException {
        Units units = Units.of(cluster.client());
        assertRefused(
                () -> units.deploy(Deployment.of("shop:1", ShopBuild.of("refused")), DeployKey.generate()),
                "HYP-UNIT-003",
                "units.trusted-keys",
                "node-1");
        assertEquals(Set.of(new NodeId("node-1")), units.list().off().keySet());
        assertEquals(1, refusals(cluster));
        assertNeverInitialized("refused");
    }

    @Test
    void theRightToCallEverythingIsNoRightToDeploy() {
        Policy calls = Policy.builder()
                .allow("all", rule -> rule.principals("*").functions("*").permissions(Permission.CALL))
                .build();
        try (Nodes nodes = Nodes.start(1, folder, "", (_, node) -> node.policy(calls))) {
            assertRefused(() -> nodes.deploy("refused"), "HYP-AUTH-001", "administer");
            assertNeverInitialized("refused");
        }
    }

    @Test
    void anUnknownKeyAChangedFileAndTooMuchAreRefusedBeforeAnyCodeRuns() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder, ", disk-bytes: 3000000", new ClusterSetup.None())) {
            nodes.activate("1");
            Units units = nodes.units();
            Path classes = ShopBuild.of("refused");
            DeployKey stranger = DeployKey.generate();
            assertRefused(
                    () -> units.deploy(Deployment.of("shop:2", classes), stranger),
                    "HYP-UNIT-004",
                    stranger.publicKey());
            assertRefused(() -> units.activate("shop:1", stranger), "HYP-UNIT-004");
            assertRefused(() -> units.remove("shop", stranger, Duration.ZERO), "HYP-UNIT-004");
            assertEquals(2, nodes.files("node-1").size());

            Path library =
                    Files.copy(Path.of("target/libraries/jackson-core-2.13.5.jar"), folder.resolve("library.jar"));
            Units changing = units.reporting(_ -> damage(library));
            assertRefused(
                    () -> changing.deploy(Deployment.of("shop:2", classes, library), nodes.key()),
                    "HYP-UNIT-005",
                    "differ from the signed hash");

            Path text = Files.writeString(folder.resolve("notes.jar"), "no jar");
            assertRefused(
                    () -> units.deploy(Deployment.of("shop:2", classes, text), nodes.key()),
                    "HYP-UNIT-005",
                    "notes.jar");
            Path large = Files.write(folder.resolve("large.jar"), new byte[3_000_000]);
            assertRefused(
                    () -> units.deploy(Deployment.of("shop:2", large), nodes.key()),
                    "HYP-UNIT-005",
                    "units.disk-bytes");
            assertRefused(
                    () -> units.deploy(Deployment.of("shop:2", folder.resolve("missing.jar")), nodes.key()),
                    "HYP-UNIT-009",
                    "missing.jar");
            assertRefused(
                    () -> units.deploy(Deployment.of("shop:1", classes), nodes.key()), "HYP-UNIT-008", "never changes");

            assertTrue(refusals(nodes.cluster()) >= 6);
            assertNeverInitialized("refused");
            nodes.assertServes("1");
        }
    }

    static void damage(Path file) {
        try (FileChannel content = FileChannel.open(file, StandardOpenOption.WRITE)) {
            content.write(ByteBuffer.wrap("damaged".getBytes(UTF_8)), 100);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aVersionThatCannotServeIsNotActivated() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder)) {
            nodes.activate("1");
            Units units = nodes.units();
            units.deploy(Deployment.of("shop:2", ShopBuild.of("2")).setting("fail", "no database"), nodes.key());
            assertRefused(
                    () -> units.activate("shop:2", nodes.key()), "HYP-UNIT-006", "shop.Shop$Setup", "no database");

            Path newer = Files.createDirectory(folder.resolve("newer"));
            Files.write(newer.resolve("Later.class"), HexFormat.of().parseHex("cafebabe00000063"));
            assertRefused(
                    () -> units.deploy(Deployment.of("shop:3", ShopBuild.of("2"), newer), nodes.key()),
                    "HYP-UNIT-006",
                    "Later.class",
                    "Java 55");

            Path broken = ShopBuild.of(
                    "4",
                    "String unique()",
                    "String other()",
                    "long cents /*",
                    "int price /*",
                    "cents /* more v",
                    "(int) cents /*");
            units.deploy(Deployment.of("shop:4", broken), nodes.key());
            assertRefused(
                    () -> units.activate("shop:4", nodes.key()),
                    "HYP-UNIT-007",
                    "no function shop.Shop.unique()",
                    "Quote has no 'long cents'");
            nodes.assertServes("1");

            units.activateAcceptingChanges("shop:4", nodes.key());
            nodes.assertServes("4");
            units.activate("shop:1", nodes.key());
            nodes.assertServes("1");
        }
    }

    @Test
    void noRegisterBringsAnEarlierStateBackOrTakesAUnitAway() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder)) {
            Registers<JsonNode> registers =
                    Coordination.of(nodes.cluster().client()).registers("hypha-units", JsonNode.class);
            nodes.activate("1");
            JsonNode earlier = registers.get("shop").orElseThrow().value();
            nodes.activate("2");
            nodes.units().remove("shop:1", nodes.key(), Duration.ofMinutes(1));
            Optional<JsonNode> latest = registers.get("shop").map(Versioned::value);

            registers.put("shop", earlier);
            Await.until(() -> registers.get("shop").map(Versioned::value).equals(latest));
            registers.delete("shop", Condition.always());
            Await.until(() -> registers.get("shop").map(Versioned::value).equals(latest));

            ObjectNode forged = earlier.deepCopy();
            registers.put(
                    "shop",
                    forged.put("state", earlier.get("state").asText().replace("\"counter\":2", "\"counter\":99")));
            nodes.cluster().kill("node-2");
            Files.move(folder.resolve("node-2"), folder.resolve("lost"));
            nodes.cluster().restart("node-2");
            nodes.cluster().awaitConnected();
            Await.until(() -> nodes.states("shop:2").equals(List.of("loaded", "loaded")));
            assertEquals(List.of(), nodes.states("shop:1"));
            nodes.assertServes("2");
            nodes.activate("1");
            nodes.assertServes("1");
        }
    }

    @Test
    void deployersThatChangeAUnitAtOnceLoseNoVersion() throws Exception {
        try (Nodes nodes = Nodes.start(2, folder);
                ExecutorService deployers = Executors.newVirtualThreadPerTaskExecutor()) {
            Path classes = ShopBuild.of("1");
            List<Callable<UnitChange>> changes = IntStream.range(0, 5)
                    .<Callable<UnitChange>>mapToObj(each ->
                            () -> nodes.units().deploy(Deployment.of("shop:" + each, classes), nodes.key()))
                    .toList();
            for (Future<UnitChange> each : deployers.invokeAll(changes)) {
                assertEquals(List.of(), each.get().warnings());
            }
            assertEquals(5, nodes.units().list().byVersion().size());
        }
    }

    @Test
    void aTrustedKeyThatIsNoPublicKeyStopsTheStart() throws IOException {
        Path file = Files.writeString(folder.resolve("node.yaml"), "units: {trusted-keys: [deploy.key]}");
        assertHas(
                assertThrows(ConfigException.class, () -> ClusterConfig.load(file, Map.of()))
                        .getMessage(),
                "units.trusted-keys",
                "hypha unit keygen");
    }

    @Test
    void aKeyIsReadAsPeopleSaveItAndIsNeverReplaced() throws IOException {
        DeployKey key = DeployKey.generate();
        Path file = folder.resolve("deploy.key");
        key.write(file);
        assertRefused(() -> DeployKey.generate().write(file), "HYP-UNIT-009", "exists");
        String text = "\ufeff" + Files.readString(file).replace("\n", "\r\n");
        for (Charset each : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(
                    key.publicKey(),
                    DeployKey.read(Files.writeString(folder.resolve("saved"), text, each))
                            .publicKey());
        }
        Path wrong = Files.writeString(folder.resolve("public"), key.publicKey());
        assertRefused(() -> DeployKey.read(wrong), "HYP-UNIT-009", "no private key");
    }
}
