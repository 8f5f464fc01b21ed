package dev.hypha.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A copy of a Maven project outside the checkout. It installs into a scratch repository, and only reads the user's.
record OutsideProject(Path folder, Path repository) {

    static OutsideProject copyOf(Path sources, Path scratch) throws IOException {
        OutsideProject project =
                new OutsideProject(Files.createTempDirectory(scratch, "project"), scratch.resolve("repository"));
        copy(sources, project.folder);
        return project;
    }

    static void copy(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) {
            Files.copy(from, to);
        } else if (!Set.of("target", "node_modules", ".git")
                .contains(from.getFileName().toString())) {
            Files.createDirectories(to);
            try (Stream<Path> children = Files.list(from)) {
                for (Path child : children.toList()) {
                    copy(child, to.resolve(child.getFileName()));
                }
            }
        }
    }

    void editPom(String pattern, String replacement) throws IOException {
        Path pom = folder.resolve("pom.xml");
        Matcher found = Pattern.compile(pattern, Pattern.DOTALL).matcher(Files.readString(pom));
        assertTrue(found.find(), pattern);
        Files.writeString(pom, found.replaceFirst(replacement));
    }

    String maven(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Checkout.file("mvnw").toString(),
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + System.getProperty("starter.repository")));
        command.addAll(List.of(arguments));
        try (ChildJvm maven = start(command)) {
            return maven.endsWith(0);
        }
    }

    ChildJvm run(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(JvmCommand.java(), "-jar", "target/shop.jar", "--server.port=0"));
        command.addAll(List.of(arguments));
        return start(command);
    }

    private ChildJvm start(List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return ChildJvm.start(builder);
    }
}
