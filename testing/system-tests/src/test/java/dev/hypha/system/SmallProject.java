package dev.hypha.system;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A Maven project with Hypha's root POM as its parent, which `mvnw` builds with its extension and `build-junit`.
final class SmallProject {
    private final Path root;
    private final List<String> modules = new ArrayList<>();

    SmallProject(Path root) throws IOException {
        this.root = root.toRealPath();
        Files.createDirectory(root.resolve(".mvn"));
    }

    /// Adds a module that depends on all earlier ones.
    void addModule(String name) throws IOException {
        StringBuilder dependencies = new StringBuilder();
        for (String earlier : modules) {
            dependencies.append("<dependency>" + coordinates(earlier) + "</dependency>");
        }
        Path parent = root.resolve(name).relativize(Checkout.file("pom.xml"));
        write(name + "/pom.xml", """
                <project><modelVersion>4.0.0</modelVersion>
                  <parent>%s<relativePath>%s</relativePath></parent>
                  <artifactId>%s</artifactId>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(coordinates("hypha-parent"), parent, name, dependencies));
        modules.add(name);
        write(
                "pom.xml",
                "<project><modelVersion>4.0.0</modelVersion>" + coordinates("all") + "<packaging>pom</packaging>"
                        + "<modules><module>" + String.join("</module><module>", modules)
                        + "</module></modules></project>");
    }

    void addTests(String module, String name, String body) throws IOException {
        write(
                module + "/src/test/java/" + name + ".java",
                "import org.junit.jupiter.api.*; class " + name + " {" + body + "}");
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    /// Runs `mvnw verify`, and returns its output.
    String verify(int exit, String... options) throws IOException, InterruptedException {
        // No repository has these two, so the modules cannot depend on them.
        String support = JvmCommand.ownClassPath().stream()
                .map(Path::toString)
                .filter(entry -> entry.matches(".*(build-junit|testkit-support).*"))
                .collect(Collectors.joining(","));
        List<String> command =
                new ArrayList<>(List.of(Checkout.file("mvnw").toString(), "-B", "-Dquick", "-P!has-tests"));
        command.add("-Dmaven.test.additionalClasspath=" + support);
        command.addAll(List.of(options));
        command.add("verify");
        ProcessBuilder maven = new ProcessBuilder(command).directory(root.toFile());
        maven.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m");
        return ChildJvm.start(maven.redirectErrorStream(true)).endsWith(exit);
    }

    private static String coordinates(String artifact) throws IOException {
        String version =
                Files.readString(Checkout.file("pom.xml")).replaceFirst("(?s).*?(<version>.*?</version>).*", "$1");
        return "<groupId>dev.hypha</groupId><artifactId>" + artifact + "</artifactId>" + version;
    }
}
