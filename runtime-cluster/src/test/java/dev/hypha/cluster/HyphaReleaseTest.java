package dev.hypha.cluster;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HyphaReleaseTest {
    @Test
    void theCodeAndTheBuildHaveOneNumber() throws IOException {
        assertHas(
                Files.readString(Checkout.file("pom.xml")),
                "<release.number>" + HyphaRelease.current().number() + "<");
    }

    @Test
    void theCommitIsThatOfTheJarsManifest(@TempDir Path folder) throws IOException {
        URL released = URI.create("jar:"
                        + Checkout.file("testing/compatibility/released/c18b575/yaml.jar")
                                .toUri() + "!/dev/")
                .toURL();
        Manifest manifest = new Manifest(
                new ByteArrayInputStream("Manifest-Version: 1.0\nHypha-Commit: 8d41c07\n".getBytes(UTF_8)));
        Path jar = folder.resolve("hypha.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        assertEquals(
                Optional.of("8d41c07"),
                Version.commitBeside(URI.create("jar:" + jar.toUri() + "!/").toURL()));
        assertEquals(Optional.empty(), Version.commitBeside(released));
        assertEquals(Optional.empty(), Version.commitBeside(folder.toUri().toURL()));
    }

    @Test
    void aNodeReportsItToOperatorsAndAsAMetric() throws InterruptedException {
        HyphaRelease release = HyphaRelease.current();
        try (ClusterRuntime worker =
                ClusterRuntime.builder().listen("tcp://127.0.0.1:0").start()) {
            assertEquals(
                    Map.of(worker.self().id(), release),
                    worker.operator().releases().answered());
            assertEquals(
                    Map.of(release.commit().orElse("unknown"), (long) release.number()),
                    worker.services().metrics().read("hypha.node.release"));
        }
    }
}
