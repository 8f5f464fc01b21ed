package dev.hypha.compatibility;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.lang.constant.ConstantDescs.CD_Object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.SourceFiles;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// No module uses the `internal` packages of another one, no new cycle between packages appears, the core keeps its
/// layers, and each [Mechanism] exists once. [Boundaries] describes the form of the two lists of exceptions.
@Tag("large")
class ArchitectureTest {
    /// A package or a class, and the modules that may use it. Give each line its reason.
    private static final String SHARED_INTERNALS = """
            # These packages exist to be shared, without becoming an API.
            spi.internal: *
            spi.internal.progress: *
            yaml.internal: *
            text.internal: graph stream alerts sql-duckdb cli
            security.internal: *
            security.internal.rights: *
            jobs.internal: cli graph graph-console stream stream-console
            core.internal.bridge: *
            placement.internal: runtime-core
            transport.internal.ManagedConnection: runtime-core
            testkit.internal: testkit testkit-cluster

            # Every configuration that names a store checks its paths in the same way.
            checkpoint.internal.StorePaths: runtime-cluster graph stream


            # All users of PostgreSQL connect in the same way.
            checkpoint.jdbc.internal: durable stream-jdbc
            # Commands and screens show more of graph jobs than programs can ask for.
            graph.internal.cluster.GraphMaster: cli graph-console

            # Units travel like shared values.
            blobs.internal.transfer: units
            # Queries and functions have their child JVMs from the same pool.
            core.internal.children: processes sql-duckdb
            # Local workers of `hypha run` lead their own sessions, as those children do.
            core.internal.children.ProcessSessions: cli
            # A child JVM runs a call with the node's own parts, and answers in the node's own form.
            core.internal.callee: processes
            core.internal.scheduling.ProcessTurn: durable
            core.internal.frames: processes
            core.internal.support.TimeLimit: processes
            blobs.internal.ValueFiles: processes
            blobs.internal.DerivedObjects: processes
            blobs.internal.transfer.Workers: processes
            # Keys of buckets are equal by the rule for the arguments of remembered calls.
            core.internal.remember.CanonicalValues: blobs
            # A run warns of what functions read, with the analysis that remembered results have.
            core.internal.reach: cli
            # Operators see the children, and programs do not.
            processes.internal.node: cli processes-console

            # `hypha run` names files by the same hash. Its temporary units are no API.
            spi.internal.Digest: cli
            units.internal: cli

            # The engine of queries reads tables of state through the library, which nodes without an engine have too.
            sql.internal: sql-duckdb

            # The clock of tests, the health of the store, and its schema; and the store for commands that only read.
            durable.internal.DurableHooks: testkit-cluster spring-boot-starter cli
            durable.internal.StoreReader: cli

            # An application's context starts and stops the worker, and owns the schedules that its beans declare.
            durable.internal.worker.ClaimSwitch: spring-boot-starter
            durable.internal.ApplicationSchedules: spring-boot-starter
            core.internal.support.FunctionNames: spring-boot-starter

            # Builders collect the propagators, and a pipeline remakes a value with the context of its first call.
            core.internal.hosting.Propagators: runtime-local runtime-cluster blobs

            # Backups of registers are commands, and no API.
            coordination.internal.backup: cli
            # Whoever uses a space for a user asks for the rights that a node asks of a client.
            coordination.internal.SpaceUse: console sql

            # The formats with schemas share the registry's protocol, and how results fill a schema.
            stream.kafka.internal: stream-avro stream-protobuf

            # Whoever starts a node connects it to the log, to beans and to telemetry.
            core.internal.logback.TaskLogAppender: cli spring-boot-starter
            core.internal.hosting: spring-boot-starter
            observability.internal.GlobalTelemetry: spring-boot-starter

            # The contract of consensus engines applies commands to the real state machine.
            coordination.internal.state: testkit-cluster ledger
            # A ledger has the registers and locks of a cluster, on another log.
            coordination.internal.client: ledger
            coordination.internal.json: ledger
            coordination.internal.net: ledger
            """;

    /// A package, and those on which it depends although they depend on it. In most of these cycles, public types
    /// call the machinery that takes and returns them.
    private static final String KNOWN_CYCLES = """
            dev.hypha: spi
            spi: spi.internal
            checkpoint: checkpoint.internal checkpoint.spi
            durable: durable.internal
            graph: graph.algorithms graph.internal graph.internal.cluster graph.internal.edges graph.internal.engine
            rollout: rollout.internal
            security.internal: security.pem
            spring: spring.internal
            stream: stream.spi stream.internal.cluster stream.internal.data stream.internal.driver
            stream: stream.internal.operator stream.internal.plan stream.internal.simulation stream.internal.state
            stream: stream.internal.worker
            transport: transport.internal
            units: units.internal
            wasm: wasm.internal
            """;

    private static final Boundaries HYPHA = new Boundaries(ClassPath.today());

    @TempDir
    Path folder;

    @Test
    void noModuleUsesTheInternalsOfAnother() {
        assertTrue(HYPHA.modules().containsAll(Set.of("runtime-api", "cli", "stream")), HYPHA.modules()::toString);
        assertEquals("", String.join("\n", HYPHA.usesOfInternals(SHARED_INTERNALS)));
    }

    @Test
    void thereIsNoNewCycleBetweenPackages() {
        assertEquals("", String.join("\n", HYPHA.cycles(KNOWN_CYCLES)));
    }

    @Test
    void theCoreHasNoCycleOfMoreThanThirtyClasses() {
        assertTrue(HYPHA.modules().contains("runtime-core"), HYPHA.modules()::toString);
        assertEquals(
                "",
                String.join("\n", HYPHA.classCycles("runtime-core", 30)),
                "see the layers in the package comment of dev.hypha.core");
    }

    @Test
    void noMechanismHasASecondCopy() throws IOException {
        List<Path> product = SourceFiles.below(Checkout.root())
                .filter(file -> Checkout.root()
                        .relativize(file)
                        .toString()
                        .replace('\\', '/')
                        .matches("(?!bench|samples|testing|tools).*/src/main/java/.*\\.java"))
                .toList();
        List<String> copies = new ArrayList<>();
        for (Path file : product) {
            copies.addAll(
                    Mechanism.copiesIn(file.getFileName().toString().replace(".java", ""), Files.readString(file)));
        }

        assertTrue(product.size() > 1000, product::toString);
        assertEquals("", String.join("\n", copies));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            AtomicFiles      ~ Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            AtomicFiles      ~ try (FileChannel names = FileChannel.open(folder, READ)) { names.force(true); }
            NodeFolder       ~ Files.walk(top).sorted(reverseOrder()).map(Path::toFile).forEach(File::delete);
            BackgroundLoop   ~ try { while (true) { look(); Thread.sleep(PAUSE); } } catch (InterruptedException e) {}
            PostgresSettings ~ properties.setProperty("socketTimeout", seconds);
            PostgresPool     ~ pool = new HikariDataSource(config);
            Loopback         ~ host.matches("localhost|127.0.0.1");
            SecretFiles      ~ secret = Files.readString(tokenFile);
            HttpClients      ~ http = HttpClient.newHttpClient();
            Ed25519          ~ Signature.getInstance("Ed25519");
            """)
    void aSecondCopyIsReported(String owner, String code) {
        assertHas(Mechanism.copiesIn("Shop", code), "Shop has its own ", "use " + owner);
        assertEquals(List.of(), Mechanism.copiesIn(owner, code));
    }

    @Test
    void aUseOfInternalsIsReportedUnlessItIsListed() throws IOException {
        write("shop", "shop.internal.Stock");
        write("shop", "shop.Shop", "shop.internal.Stock");
        write("till", "till.Till", "shop.Shop", "shop.internal.Stock");
        Boundaries crossed = written();

        String violation = "shop.internal.Stock: till may not use it, but dev.hypha.till.Till does";
        assertEquals(List.of(violation), crossed.usesOfInternals(""));
        assertEquals(List.of(), crossed.usesOfInternals("shop.internal: till"));
        assertEquals(List.of(), crossed.usesOfInternals("shop.internal.Stock: * # a reason"));
        assertEquals(
                List.of(violation, "nothing needs the exception 'shop.internal: bank'; remove it"),
                crossed.usesOfInternals("shop.internal: bank"));
    }

    @Test
    void aCycleIsReportedUnlessItIsListed() throws IOException {
        write("shop", "a.A", "b.B");
        write("shop", "b.B", "c.C");
        write("shop", "c.C", "a.A");
        Boundaries crossed = written();

        List<String> cycles = crossed.cycles("");
        assertEquals(1, cycles.size(), cycles::toString);
        assertTrue(cycles.getFirst().contains("dev.hypha.c.C"), cycles::toString);
        assertEquals(List.of(), crossed.cycles("c: a"));
        assertEquals(List.of("nothing needs the exception 'c: b'; remove it"), crossed.cycles("c: a b"));
    }

    @Test
    void aCycleOfClassesIsReportedIfItIsTooLarge() throws IOException {
        write("shop", "a.Above", "a.A");
        write("shop", "a.A", "a.B");
        write("shop", "a.B", "a.A", "b.C");
        write("shop", "b.C", "b.Below");
        write("shop", "b.C$Nested", "a.B");
        write("shop", "b.Below");
        Boundaries crossed = written();

        assertEquals(
                List.of("3 classes form a cycle, but at most 2 may: [a.A, a.B, b.C]"), crossed.classCycles("shop", 2));
        assertEquals(List.of(), crossed.classCycles("shop", 3));
        assertEquals(List.of(), crossed.classCycles("till", 2));
    }

    /// Writes a class that has a field of each type that it uses.
    private void write(String module, String name, String... uses) throws IOException {
        Path file = folder.resolve(module + "/target/classes/dev/hypha/" + name.replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        ClassFile.of().buildTo(file, ClassDesc.of("dev.hypha." + name), type -> {
            type.withSuperclass(CD_Object);
            for (int each = 0; each < uses.length; each++) {
                type.withField("field" + each, ClassDesc.of("dev.hypha." + uses[each]), ClassFile.ACC_PRIVATE);
            }
        });
    }

    private Boundaries written() throws IOException {
        try (Stream<Path> modules = Files.list(folder)) {
            return new Boundaries(
                    modules.map(module -> module.resolve("target/classes")).toList());
        }
    }
}
