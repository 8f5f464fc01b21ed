package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ApplicationVersionTest {
    @TempDir
    private Path directory;

    @Test
    void theChecksumTellsBuildsOfOneVersionApart() throws IOException, ClassNotFoundException {
        ApplicationVersion first = versionOf(jar("first build.jar", "net", 0));
        ApplicationVersion rebuilt = versionOf(jar("rebuilt.jar", "net", 1_700_000_000_000L));
        ApplicationVersion edited = versionOf(jar("edited.jar", "gross", 0));

        assertEquals("1.0-SNAPSHOT (" + first.code().orElseThrow() + ")", first.text());
        assertEquals(first, rebuilt);
        assertEquals(first.version(), edited.version());
        assertNotEquals(first.code(), edited.code());
    }

    @Test
    void aFolderHasTheChecksumOfItsJar() throws IOException, ClassNotFoundException {
        Path folder = directory.resolve("the classes");
        Files.createDirectories(folder.resolve("shop"));
        Files.write(folder.resolve("shop/Orders.class"), type("shop.Orders", "id"));
        Files.write(folder.resolve("shop/Prices.class"), type("shop.Prices", "net"));

        assertEquals(
                new ApplicationVersion(
                        Optional.empty(), versionOf(jar("shop.jar", "net", 0)).code()),
                versionOf(folder));
    }

    @Test
    void operatorsSeeTheConfiguredVersionAndPlacementsDoNot() throws IOException, InterruptedException {
        Path file = Files.writeString(
                directory.resolve("node.yaml"), "node: a\nlisten: tcp://127.0.0.1:0\napplication-version: 1.10\n");
        try (ClusterRuntime worker = ClusterRuntime.builder()
                .config(ClusterConfig.load(file, Map.of()))
                .start()) {
            ApplicationVersion reported =
                    worker.operator().applications().answered().get(new NodeId("a"));

            assertEquals(Optional.of("1.10"), reported.version());
            assertTrue(reported.code().isPresent());
            assertEquals(Map.of(), worker.self().labels());
        }
    }

    private static ApplicationVersion versionOf(Path classPath) throws IOException, ClassNotFoundException {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classPath.toUri().toURL()})) {
            return ApplicationCode.of(Optional.empty(), List.of(loader.loadClass("shop.Orders")));
        }
    }

    /// The jars differ only in a class that has no functions.
    private Path jar(String name, String field, long builtMillis) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, "1.0-SNAPSHOT");
        Path file = directory.resolve(name);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (var each : Map.of("Orders", "id", "Prices", field).entrySet()) {
                JarEntry entry = new JarEntry("shop/" + each.getKey() + ".class");
                entry.setTime(builtMillis);
                jar.putNextEntry(entry);
                jar.write(type("shop." + each.getKey(), each.getValue()));
            }
        }
        return file;
    }

    private static byte[] type(String name, String field) {
        return ClassFile.of().build(ClassDesc.of(name), type -> type.withField(field, ConstantDescs.CD_int, 0));
    }
}
