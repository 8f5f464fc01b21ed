package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.local.LocalRuntime;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The sections of a library that is on the class path, `blobs`, and of one that is not, `rollout`.
public class SectionReaderTest {
    private final ClassLoader before = Thread.currentThread().getContextClassLoader();

    @TempDir
    private Path folder;

    private URLClassLoader loader;

    public static class Blobs implements Library, NodeService.Provider, NodeService {
        private static final DeclaredKey QUOTA = new DeclaredKey("blobs.quota", Kind.NUMBER, "1_000", "");

        @Override
        public String section() {
            return "blobs";
        }

        @Override
        public List<DeclaredKey> keys() {
            return List.of(
                    new DeclaredKey("blobs.serve", Kind.SWITCH, "false", ""),
                    new DeclaredKey("blobs.verify", Kind.FLAG, "", ""),
                    new DeclaredKey("blobs.owner", Kind.TEXT, "", ""),
                    new DeclaredKey("blobs.keep", Kind.DURATION, "2m", ""),
                    new DeclaredKey("blobs.folder", Kind.PATH, "", ""),
                    new DeclaredKey("blobs.mirrors", Kind.LIST, "", ""),
                    new DeclaredKey("blobs.tags", Kind.MAP, "", ""),
                    QUOTA);
        }

        @Override
        public Map<String, String> check(Section section) {
            if (Long.parseLong(section.values().get(QUOTA.text())) < 1) {
                section.refuseValue(QUOTA, "at least 1");
            }
            if (section.typed("replica").isPresent()) {
                section.refuse(QUOTA, "cannot be shared");
            }
            return section.values();
        }

        @Override
        public String name() {
            return section();
        }

        @Override
        public NodeService start(NodeServices node) {
            return this;
        }

        @Override
        public void leave() {}

        @Override
        public void stop() {}
    }

    public static final class InTheRuntimesSection extends Blobs {
        @Override
        public String section() {
            return "security";
        }
    }

    public static final class WithForeignKeys extends Blobs {
        @Override
        public String section() {
            return "files";
        }
    }

    public static final class WithADot extends Blobs {
        @Override
        public String section() {
            return "my.blobs";
        }
    }

    public static final class WithForeignValues extends Blobs {
        @Override
        public Map<String, String> check(Section section) {
            return Map.of("otel", "off");
        }
    }

    @BeforeEach
    void addTheLibrary() throws IOException {
        list(Library.class, Blobs.class.getName());
        list(NodeService.Provider.class, Blobs.class.getName());
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, before);
        Thread.currentThread().setContextClassLoader(loader);
    }

    @AfterEach
    void removeIt() throws IOException {
        Thread.currentThread().setContextClassLoader(before);
        loader.close();
    }

    private void list(Class<?> service, String implementation) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("META-INF/services")).resolve(service.getName()),
                implementation);
    }

    private ClusterConfig load(String yaml, Map<String, String> environment) throws IOException {
        return ClusterConfig.load(Files.writeString(folder.resolve("a.yaml"), "{" + yaml + "}"), environment);
    }

    @Test
    void valuesGetTheNormalFormOfTheirKindAndGoToServicesOnly() throws IOException {
        ClusterConfig.Observing read = load(
                        "blobs: {serve: True, verify: FALSE, owner: Ada, folder: $DATA/b, mirrors: [a, 'b, c'], tags: {x.y: z}}",
                        Map.of("DATA", "/data", "HYPHA_BLOBS_TAGS", "u=v"))
                .observation();
        assertEquals(
                Map.of(
                        "blobs.serve", "true",
                        "blobs.verify", "false",
                        "blobs.owner", "Ada",
                        "blobs.keep", "PT2M",
                        "blobs.folder", "/data/b",
                        "blobs.mirrors", "a,b,c",
                        "blobs.tags.x.y", "z",
                        "blobs.tags.u", "v",
                        "blobs.quota", "1000"),
                read.forServices());
        assertEquals(Map.of(), read.forListeners());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            blobs: {serve: true, qouta: 1}        | 001 a.yaml, line 1: 'blobs.qouta' is an unknown key; did you mean 'blobs.quota'?
            blobs: {serve: perhaps}               | 002 a.yaml, line 1: 'blobs.serve' must be true or false, was 'perhaps'
            blobs: {serve: true, quota: much}     | 002 a.yaml, line 1: 'blobs.quota' must be a whole number, was 'much'
            blobs: {serve: true, quota: 0}        | 002 a.yaml, line 1: 'blobs.quota' must be at least 1, was '0'
            blobs: {serve: true, owner: [a, b]}   | 002 a.yaml, line 1: 'blobs.owner' takes one value, not a list
            blobs: {tags: {x: y}}                 | 004 a.yaml, line 1: 'blobs.tags.x' needs blobs.serve; set it to true
            blobs: {serve: true}, replica: true   | 004 'blobs.quota' cannot be shared
            rollout: {drvie: true}                | 001 a.yaml, line 1: 'rollout.drvie' is an unknown key; did you mean 'rollout.drive'?
            """)
    void mistakesAreRefusedWithTheirPlace(String yaml, String problem) {
        assertEquals(
                "HYP-CONF-" + problem,
                assertThrows(ConfigException.class, () -> load(yaml, Map.of())).getMessage());
    }

    @Test
    void variablesAndFrameworksKnowTheKeysOfBoth() throws IOException {
        Map<String, String> variables =
                Map.of("HYPHA_BLOBS_SERVE", "false", "HYPHA_ROLLOUT_DRIVE", "false", "HYPHA_BLOBS_KEP", "1s");
        assertEquals(
                List.of(
                        "HYP-CONF-001 environment variable HYPHA_BLOBS_KEP is not a setting and is ignored; did you mean HYPHA_BLOBS_KEEP?"),
                UnknownVariables.in(variables, load("", variables)));
        assertEquals(ConfigValues.Shape.MAP, ConfigValues.keys().get("blobs.tags"));
        assertEquals(ConfigValues.Shape.LIST, ConfigValues.keys().get("rollout.allow"));
    }

    @Test
    void allLogicalNodesHaveTheValues() throws IOException {
        try (LocalRuntime runtime = (LocalRuntime)
                ConfiguredRuntime.start(load("mode: local, local.nodes: 2, blobs.serve: true", Map.of()))) {
            assertEquals(
                    "1000",
                    NodeBridge.of(runtime.node(new NodeId("node-2"))).settings().get("blobs.quota"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode: local", "listen: 'tcp://127.0.0.1:0'"})
    void aWorkerWithoutTheJarStartsUnlessTheSectionIsSwitchedOn(String worker) throws IOException {
        String section = worker + ", checkpoint.store: memory, rollout: {settings: {a: b}, drive: ";
        ConfiguredRuntime.start(load(section + "false, takeover: soon}", Map.of()))
                .close();

        ClusterConfig driving = load(section + "true}", Map.of());
        String message = assertThrows(IllegalStateException.class, () -> ConfiguredRuntime.start(driving))
                .getMessage();
        assertTrue(message.contains("add dev.hypha:rollout"), message);
    }

    @Test
    void aClientWithoutTheJarSharesTheFileOfADriver() throws IOException {
        try (ClusterRuntime worker =
                        ClusterRuntime.builder().listen("tcp://127.0.0.1:0").start();
                DistributedRuntime client = ConfiguredRuntime.start(load(
                        "client: true, checkpoint.store: memory, rollout: {drive: true, allow: '*'}",
                        Map.of("HYPHA_PEERS", worker.endpoint().orElseThrow().toString())))) {
            assertTrue(client.nodes().stream()
                    .anyMatch(node -> node.id().equals(worker.self().id())));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            InTheRuntimesSection | which is the runtime's own
            WithForeignKeys      | begin it with 'files.'
            WithADot             | use only small letters
            WithForeignValues    | returns a value for 'otel'
            """)
    void aWrongDeclarationIsNamed(String library, String problem) throws IOException {
        list(Library.class, SectionReaderTest.class.getName() + "$" + library);
        String message = assertThrows(IllegalStateException.class, () -> load("blobs.serve: true", Map.of()))
                .getMessage();
        assertTrue(
                message.startsWith("HYP-RUN-011 ") && message.contains(library) && message.contains(problem), message);
    }
}
