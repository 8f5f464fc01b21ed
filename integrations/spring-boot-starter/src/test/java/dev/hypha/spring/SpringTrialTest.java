package dev.hypha.spring;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.testkit.coordination.Eventually;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Builds `src/shop` with Boot's parent outside the checkout, and runs its jar.
@Timeout(1800)
@EnabledIfSystemProperty(named = Trial.PROPERTY, matches = "true", disabledReason = "only ./hypha trial runs it")
@Tag("trial")
@Tag("process")
@Tag("timed")
class SpringTrialTest {
    private static final String LISTEN = "--hypha.listen=tcp://127.0.0.1:0";
    private static final String PROCESSORS = "<annotationProcessorPaths>.*</annotationProcessorPaths>";

    @TempDir
    static Path scratch;

    @BeforeAll
    static void install() throws Exception {
        OutsideProject.copyOf(Checkout.root(), scratch)
                .maven("install", "-Dquick", "-Dmaven.test.skip", "-pl", ":spring-boot-starter,:bom", "-am");
    }

    private static OutsideProject shop() throws IOException {
        return OutsideProject.copyOf(Path.of("src/shop"), scratch);
    }

    private static String ready(ChildJvm application) throws Exception {
        String base = "http://127.0.0.1:" + application.awaitGroup("Tomcat started on port (\\d+) ");
        Eventually.await(
                () -> Apps.get(base + "/actuator/health/readiness").join().statusCode() == 200);
        return base;
    }

    @Test
    void springAnswersARequestAfterSigterm() throws Exception {
        OutsideProject shop = shop();
        shop.editPom(
                "</dependencies>\\s*<build>",
                element("dependency", "dev.hypha:observability-prometheus")
                        + element("dependency", "io.micrometer:micrometer-registry-prometheus") + "$0");
        shop.maven("package", "-DskipTests");
        try (ChildJvm worker = shop.run(
                        LISTEN,
                        "--hypha.node=worker",
                        "--hypha.metrics.listen=127.0.0.1:0",
                        "--management.endpoints.web.exposure.include=health,prometheus");
                ChildJvm web = shop.run(
                        "--hypha.client=true", "--hypha.peers=" + worker.awaitGroup("in cluster shop at (\\S+)$"))) {
            String base = ready(web);
            assertHas(Apps.get(base + "/price/book").join().body(), "\"cents\":42", "\"node\":\"worker\"");
            String actuator = ready(worker) + "/actuator/prometheus";
            String own = worker.awaitGroup("(http://127.0.0.1:\\d+)") + "/metrics";
            Eventually.await(
                    () -> List.of(Scrape.of(own), Scrape.of(actuator)),
                    both -> both.getFirst().equals(both.getLast())
                            && both.getLast().sum("hypha_task_ended_total") == 1);

            var response = Apps.get(base + "/inventory");
            worker.await("counting the stock");
            web.terminate();
            worker.terminate();
            assertFalse(response.isDone());
            assertEquals(200, response.join().statusCode());
            assertEquals("17", response.join().body());
            web.endsWith(143);
            worker.endsWith(143);
        }
    }

    @Test
    void springBootFourZeroRunsTheShop() throws Exception {
        OutsideProject shop = shop();
        shop.editPom("(starter-parent</artifactId>\\s*<version>)[^<]+", "$14.0.5");
        assertHas(shop.maven("package"), "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        try (ChildJvm worker = shop.run(LISTEN, "--hypha.node=worker");
                ChildJvm web = shop.run(
                        "--hypha.client=true", "--hypha.peers=" + worker.awaitGroup("in cluster shop at (\\S+)$"))) {
            web.await("v4.0.5");
            assertHas(Apps.get(ready(web) + "/price/book").join().body(), "\"node\":\"worker\"");
        }
    }

    @Test
    void springTestStartsThreeNodesNearlyAsSoonAsAnEmptyContext() throws Exception {
        OutsideProject shop = shop();
        OutsideProject empty = shop();
        empty.editPom(
                "<dependency>\\s*<groupId>dev.hypha</groupId>\\s*<artifactId>spring-boot-starter<.*?</dependency>", "");
        NodeFolder.deleteTree(empty.folder().resolve("src"));
        Files.writeString(
                Files.createDirectories(empty.folder().resolve("src/test/java/empty"))
                        .resolve("ShopTest.java"),
                """
                package empty;

                @org.springframework.boot.test.context.SpringBootTest(classes = Shop.class)
                class ShopTest {
                    @org.junit.jupiter.api.Test
                    void starts() {}
                }

                @org.springframework.boot.autoconfigure.SpringBootApplication
                class Shop {}
                """);
        double[] ratios = new double[3];
        for (int pass = 0; pass < ratios.length; pass++) {
            ratios[pass] = secondsToStart(shop) / secondsToStart(empty);
        }
        Arrays.sort(ratios);
        Trial.limit("the start with three nodes, by that of an empty context", ratios[1], 1.75);
    }

    private static double secondsToStart(OutsideProject project) throws Exception {
        String output = project.maven("test");
        assertHas(output, "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        Matcher started =
                Pattern.compile("Started ShopTest in ([\\d.]+) seconds").matcher(output);
        assertTrue(started.find(), output);
        return Double.parseDouble(started.group(1));
    }

    @Test
    void springWorkerNeedsNoActuatorButTheProcessor() throws Exception {
        OutsideProject shop = shop();
        Files.delete(shop.folder().resolve("src/main/java/com/example/shop/ShopController.java"));
        shop.editPom("spring-boot-starter-webmvc", "spring-boot-starter");
        shop.editPom("spring-boot-starter-actuator", "spring-boot-starter-logging");
        shop.maven("package", "-Dmaven.test.skip");
        try (ChildJvm worker = shop.run(LISTEN)) {
            worker.await("Started Shop");
            assertFalse(worker.process().waitFor(3, TimeUnit.SECONDS), "a worker without a web server has ended");
            worker.terminate();
            worker.endsWith(143);
        }
        shop.editPom(PROCESSORS, "");
        shop.maven("clean", "package", "-Dmaven.test.skip");
        try (ChildJvm worker = shop.run(LISTEN)) {
            assertHas(worker.endsWith(1), "APPLICATION FAILED TO START", "HYP-BOOT-001", "com.example.shop.Prices");
        }
    }

    @Test
    void springProcessorsWorkInAnyOrder() throws Exception {
        OutsideProject shop = shop();
        OutsideProject.copy(Path.of("src/test/processors"), shop.folder().resolve("src/main/java/com/example/shop"));
        shop.editPom(
                "</dependencies>\\s*<build>",
                element("dependency", "org.projectlombok:lombok")
                        + element("dependency", "org.mapstruct:mapstruct:1.6.3") + "$0");
        List<String> orders = orders(List.of(
                "dev.hypha:processor",
                "org.projectlombok:lombok",
                "org.mapstruct:mapstruct-processor:1.6.3",
                "org.springframework.boot:spring-boot-configuration-processor"));
        assertEquals(24, Set.copyOf(orders).size());
        Set<String> generated = new HashSet<>();
        for (String order : orders) {
            shop.editPom(
                    PROCESSORS,
                    "<annotationProcessorPaths>" + order
                            + element("path", "org.projectlombok:lombok-mapstruct-binding:0.2.0")
                            + "</annotationProcessorPaths>");
            shop.maven("clean", "package", "-Dmaven.test.skip");
            Path target = shop.folder().resolve("target");
            assertHas(
                    Files.readString(target.resolve("classes/META-INF/spring-configuration-metadata.json")),
                    "shop.discount");
            generated.add(Files.readString(
                    target.resolve("generated-sources/annotations/com/example/shop/OffersCalls.java")));
            try (ChildJvm program = shop.run("--spring.main.web-application-type=none", "--shop.discount=2")) {
                assertHas(program.endsWith(0), "Offer[name=book, cents=40]");
            }
        }
        assertEquals(1, generated.size());
    }

    private static List<String> orders(List<String> processors) {
        if (processors.isEmpty()) {
            return List.of("");
        }
        List<String> all = new ArrayList<>();
        for (String first : processors) {
            orders(processors.stream().filter(each -> !each.equals(first)).toList())
                    .forEach(rest -> all.add(element("path", first) + rest));
        }
        return List.copyOf(all);
    }

    private static String element(String tag, String coordinates) {
        String[] parts = coordinates.split(":", -1);
        String version = parts.length > 2 ? "<version>" + parts[2] + "</version>" : "";
        return "<%s><groupId>%s</groupId><artifactId>%s</artifactId>%s</%s>"
                .formatted(tag, parts[0], parts[1], version, tag);
    }
}
