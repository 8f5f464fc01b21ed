package dev.hypha.processes;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.spi.Catalogue;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.Units;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import shop.Edition;
import shop.EditionCalls;

/// A child finds the classes of its node, wherever they come from. `cli` tests jars that clash with Hypha's.
@Tag("process")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class ClassSourcesTest {
    private static final String LIBRARIES =
            ".*(runtime-(api|core|local)|codec|transport|placement|security|checkpoint|blobs|processes/target/classes|netty-shaded|fory|slf4j-api).*";

    @TempDir
    Path folder;

    /// Makes a folder with the package `shop`, and a resource that tells it from others.
    private static Path shop(Path target, String edition) throws IOException {
        Path classes = Files.createDirectories(target.resolve("shop"));
        for (File each : new File("target/test-classes/shop").listFiles()) {
            Files.copy(each.toPath(), classes.resolve(each.getName()));
        }
        Files.writeString(classes.resolve("edition.txt"), edition);
        Files.writeString(
                Files.createDirectories(target.resolve("META-INF/services")).resolve(Catalogue.class.getName()),
                "shop.EditionCatalogue");
        return target;
    }

    private static List<Path> ofClassPath(String pattern) {
        return JvmCommand.ownClassPath().stream()
                .filter(each -> each.toAbsolutePath()
                        .toString()
                        .replace(Checkout.rootFor().toString(), "")
                        .matches(pattern))
                .toList();
    }

    private static void jar(Object... arguments) {
        assertEquals(
                0,
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                Stream.of(arguments).map(String::valueOf).toArray(String[]::new)));
    }

    @Test
    void twoVersionsOfAUnitHaveTheirOwnChildrenWhichEndWithThem() throws Exception {
        DeployKey key = DeployKey.generate();
        String keys = "coordination.algorithm=single\ncoordination.members=node-1\nunits.trusted-keys="
                + key.publicKey() + "\nunits.folder=" + folder.resolve("my units");
        try (Nodes nodes = Nodes.start(1, folder, keys, new ClusterSetup.None())) {
            Units units = Units.of(nodes.client());
            for (String each : List.of("1", "2")) {
                units.deploy(
                        Deployment.of("shop:" + each, shop(folder.resolve(each), "edition " + each))
                                .setting("greeting", "hello " + each),
                        key);
            }
            units.activate("shop:2", key);
            Edition.Answer first = nodes.run(EditionCalls.answer().in("shop:1"));
            Edition.Answer second = nodes.run(EditionCalls.answer().in("shop"));
            assertEquals(
                    List.of("hello 1 from edition 1", "hello 2 from edition 2"), List.of(first.text(), second.text()));
            units.remove("shop:1", key, Duration.ofMinutes(1));
            Nodes.awaitGone(first.pid());
            assertEquals(second, nodes.run(EditionCalls.answer().in("shop")));
        }
    }

    @Test
    void aBootJarRunsFromAPathWithSpacesAndItsAgentsStayWithTheNode() throws Exception {
        Path content = folder.resolve("content");
        shop(content.resolve("BOOT-INF/classes"), "Boot");
        Path lib = Files.createDirectory(content.resolve("BOOT-INF/lib"));
        List<Path> libraries = ofClassPath(LIBRARIES);
        for (Path each : libraries) {
            Path copy = lib.resolve(libraries.indexOf(each) + ".jar");
            if (Files.isDirectory(each)) {
                jar("c0f", copy, "-C", each, ".");
            } else {
                Files.copy(each, copy);
            }
        }
        Path home =
                Files.createDirectory(folder.resolve("a folder with spaces, and too long for the path of a socket"));
        Path application = Files.copy(ofClassPath(".*spring-boot-loader.*").getFirst(), home.resolve("my shop.jar"));
        Path manifest = Files.writeString(
                folder.resolve("manifest"),
                "Main-Class: org.springframework.boot.loader.launch.JarLauncher\nStart-Class: shop.Edition\nAdd-Opens: java.base/java.nio\n");
        jar("u0fm", application, manifest, "-C", content, ".");

        ProcessBuilder command = new ProcessBuilder(
                JvmCommand.java(), Nodes.QUICK, "-Djava.io.tmpdir=" + home, "-jar", application.toString());
        command.environment().put("JAVA_TOOL_OPTIONS", "-Xlog:gc:file=" + folder + "/gc-%p.log");
        try (ChildJvm shop = ChildJvm.start(command.redirectErrorStream(true))) {
            assertHas(shop.endsWith(0), "hello from Boot", "opensNio=true");
            assertFalse(shop.output().contains("pid=" + shop.process().pid() + ","), shop::output);
        }
        assertEquals(1, folder.toFile().list((_, name) -> name.startsWith("gc-")).length);
    }
}
