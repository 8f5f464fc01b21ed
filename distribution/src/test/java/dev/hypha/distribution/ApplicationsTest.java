package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Fixtures;
import dev.hypha.testkit.internal.PortClaims;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Maven builds applications that have Hypha beside other libraries, and they make a call over mutual TLS.
@Tag("process")
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
@ExtendWith(CachedArchive.class)
class ApplicationsTest {
    private static final Path REPOSITORY = Path.of("target/applications").toAbsolutePath();
    private static final String CONFIRMED = "[tea] for [spiffe://hypha/client/operator]";
    private static final String COPY =
            "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DincludeScope=runtime -DoutputDirectory=";
    private static final String JAVA = "\"$JAVA_HOME/bin/java\" ";

    @TempDir
    private static Path keys;

    @TempDir
    private Path project;

    @BeforeAll
    static void publishAndIssue() throws Exception {
        MavenBundle.publish(REPOSITORY);
        run(
                keys,
                "PATH='" + CachedArchive.LAUNCHER.getParent()
                        + "':$PATH; hypha ca init; hypha ca issue worker; hypha ca issue operator --client;"
                        + " hypha policy starter --cluster hypha >policy.yaml");
    }

    private static String run(Path folder, String script) throws Exception {
        Process shell = MavenBundle.command(REPOSITORY, folder, "bash", "-ec", script)
                .redirectErrorStream(true)
                .start();
        String output = shell.inputReader().lines().collect(Collectors.joining("\n"));
        assertEquals(0, shell.waitFor(), output);
        return output;
    }

    /// Builds a project, and checks that Hypha changes no version of the jars that it has without Hypha.
    private void build(String name, String options) throws Exception {
        Fixtures.copy(Path.of("src/test/applications", name), project);
        String maven = "mvn -B -q -Dhypha.version=" + MavenBundle.VERSION + " " + options + " ";
        run(project, "mkdir alone; " + maven + COPY + "alone; " + maven + "-Phypha package " + COPY + "lib");
        assertEquals("", run(project, "comm -23 <(ls alone | grep -E 'netty|slf4j|jackson') <(ls lib)"));

        String endpoint = "tcp://127.0.0.1:" + PortClaims.next();
        List<String> worker = List.of(
                "listen=" + endpoint,
                "security.directory=" + keys.resolve("worker"),
                "security.policy=" + keys.resolve("policy.yaml"));
        Files.write(
                project.resolve("application.properties"),
                worker.stream().map(each -> "hypha." + each).toList());
        Files.writeString(
                project.resolve("worker.properties"),
                String.join("\n", worker) + "\ncoordination.algorithm=single\ncoordination.members=worker");
        Files.write(
                project.resolve("client.properties"),
                List.of("client=true", "peers=" + endpoint, "security.directory=" + keys.resolve("operator")));
    }

    @Test
    @Tag("trial")
    void besideALibraryWithAnotherNetty() throws Exception {
        callBeside("lettuce");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"aws", "grpc", "lettuce-7", "old"})
    void besideALibrary(String profile) throws Exception {
        callBeside(profile);
    }

    private void callBeside(String profile) throws Exception {
        build("plain", "-P" + profile);

        assertHas(
                run(project, JAVA + "-cp 'target/classes:lib/*' shop.Shop worker.properties client.properties"),
                CONFIRMED);
    }

    @Test
    @Tag("long")
    void inAShadedJar() throws Exception {
        build("plain", "-Plettuce,shaded");

        assertHas(
                run(project, JAVA + "-cp target/shop-1.jar shop.Shop worker.properties client.properties"), CONFIRMED);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"3.5.16", "4.2.1"})
    void inSpringBoot(String version) throws Exception {
        build("spring", "-Dboot.version=" + version);

        assertHas(
                run(project, JAVA + "-jar target/shop-1.jar client.properties"),
                CONFIRMED,
                "\"node\":\"worker\"",
                "\"hypha.",
                "health/readiness: {\"status\":\"OUT_OF_SERVICE\"");
    }

    private String hyphaRun(String program) throws Exception {
        String lean = Stream.of(RunFixture.workerOptions()).map(String::valueOf).collect(Collectors.joining(" "));
        return run(
                project,
                "XDG_CACHE_HOME=$PWD/.cache JDK_JAVA_OPTIONS='%s' '%s' run --workers 1 %s %s"
                        .formatted(CachedArchive.OPTIONS, CachedArchive.LAUNCHER, lean, program));
    }

    @Test
    void hyphaRunBuildsTheStarterProjectAndResolvesALibraryWithTheArchivesResolver() throws Exception {
        Fixtures.copy(Programs.HOME.resolve("samples/src/starter"), project);

        assertHas(hyphaRun("--deps org.opentest4j:opentest4j:1.3.0 ."), "resolving opentest4j", "a book costs 42");
        assertTrue(Files.exists(project.resolve("target/classes.hypha-class-path")));
    }

    @Test
    @Tag("long")
    void hyphaRunStartsASpringBootJarAndItsAdviceLeadsToTheWorkers() throws Exception {
        Fixtures.copy(Path.of("src/test/applications/spring"), project);
        Files.delete(project.resolve("src/main/java/shop/Shop.java"));
        Files.copy(RunFixture.program("BootBatch.java"), project.resolve("src/main/java/shop/BootBatch.java"));
        run(
                project,
                "mvn -B -q -Phypha -Dboot.version=4.2.1 -Dmaven.test.skip package -Dhypha.version="
                        + MavenBundle.VERSION);

        assertHas(
                hyphaRun("target/shop-1.jar"),
                "declare @Bean DistributedRuntime",
                "on a worker: false, durable: false");
        assertHas(hyphaRun("target/shop-1.jar --spring.profiles.active=advised"), "on a worker: true");
    }

    @Test
    @Tag("long")
    void theSampleExtractsTextsWithTika() throws Exception {
        Files.copy(Programs.HOME.resolve("samples/scripts/Texts.java"), project.resolve("Texts.java"));
        Files.writeString(
                Files.createDirectory(project.resolve("in")).resolve("a.html"), "<html><p>tea &amp; milk</html>");

        hyphaRun("Texts.java in out");

        assertEquals(
                "tea & milk",
                Files.readString(project.resolve("out/a.html.txt")).strip());
    }

    @Test
    @Tag("long")
    void inKotlin() throws Exception {
        Fixtures.copy(Programs.HOME.resolve("samples/src/kotlin"), project);
        String source = Files.readString(project.resolve("src/main/kotlin/com/example/Shop.kt"));

        assertHas(
                run(project, "mvn -B -q compile exec:exec"),
                "Bill(cents=42, lines=[Line(article=tea, count=2, note=null)], payments=[Card(digits=1234), Cash])");
        assertHas(Files.readString(Checkout.file("docs/setup.md")), source.substring(source.indexOf("data class")));
    }

    @Test
    @Tag("long")
    void theRuntimeStaysSmall() throws Exception {
        Fixtures.copy(Programs.HOME.resolve("samples/src/starter"), project);
        run(project, "mvn -B -q " + COPY + "lib");

        long bytes = Long.parseLong(run(project, "cat lib/*.jar | wc -c").strip());
        assertTrue(bytes < 12_000_000, bytes + " bytes");
    }

    @Test
    @Tag("long")
    void asAUnitThatLeavesItsWorkerWell() throws Exception {
        Fixtures.copy(Path.of("src/test/applications/unit"), project);
        run(project, "mvn -B -q -Dhypha.version=" + MavenBundle.VERSION + " -Pshaded,boot package " + COPY + "lib");
        // A header, and one function of 8 MiB.
        Files.write(
                project.resolve("large.wasm"),
                Arrays.copyOf(
                        HexFormat.of()
                                .parseHex(
                                        "0061736d01000000" + "010401600000" + "03020100" + "0a85808004" + "0180808004"),
                        28 + (8 << 20)));
        try (UnitNode node = UnitNode.start(project, "coordination.algorithm=single\nunits.keep-loaded=1ms")) {
            assertHas(node.run("""
   deploy shop:plain target/original-shop-1.jar lib/*.jar --check shop.Shop.works
   deploy shop:shaded target/shop-1.jar --check shop.Shop.works
   deploy shop:boot target/shop-1-boot.jar && exit 1
   deploy shop:bare target/original-shop-1.jar --check shop.Shop.works && exit 1
   deploy large:1 large.wasm && exit 1
   deploy shop:provided target/original-shop-1.jar lib/log4j*.jar --check shop.Shop.works
   """), "an executable jar of Spring Boot", "LogManager", "MB of heap");
            String loaders = "\"$JAVA_HOME/bin/jcmd\" " + node.process().pid()
                    + " GC.class_histogram | awk '/UnitClassLoader$/ {print $2}'";
            Await.value(() -> node.run(loaders).strip(), "1"::equals);
        }
    }
}
