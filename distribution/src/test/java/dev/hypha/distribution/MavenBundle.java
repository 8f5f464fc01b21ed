package dev.hypha.distribution;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The artifacts of this build, for Maven projects outside it.
final class MavenBundle {
    static final String VERSION = System.getProperty("tutorial.version");

    private MavenBundle() {}

    /// Lays out a Maven repository with the modules that these tests depend on.
    static void publish(Path repository) throws IOException {
        List<Path> jars = JvmCommand.ownClassPath();
        copy(Checkout.file("pom.xml"), repository, "hypha-parent", "pom");
        Matcher modules = Pattern.compile("<module>(.*)</module>").matcher(Files.readString(Checkout.file("pom.xml")));
        while (modules.find()) {
            Path pom = Checkout.file(modules.group(1) + "/pom.xml");
            String artifact = Path.of(modules.group(1)).getFileName().toString();
            Optional<Path> jar = jars.stream()
                    .filter(each -> each.endsWith(artifact + "-" + VERSION + ".jar"))
                    .findAny();
            if (jar.isPresent()) {
                copy(jar.get(), repository, artifact, "jar");
            }
            if (jar.isPresent() || !Files.exists(pom.resolveSibling("src"))) {
                copy(pom, repository, artifact, "pom");
            }
        }
    }

    private static void copy(Path file, Path repository, String artifact, String extension) throws IOException {
        Path place = Files.createDirectories(repository.resolve("dev/hypha/" + artifact + "/" + VERSION));
        Files.copy(
                file, place.resolve(artifact + "-" + VERSION + "." + extension), StandardCopyOption.REPLACE_EXISTING);
    }

    /// A command whose Maven writes to a repository of the test's own, and only reads that of the build.
    static ProcessBuilder command(Path repository, Path folder, String... words) {
        ProcessBuilder command = Programs.builder(List.of(words)).directory(folder.toFile());
        Map<String, String> variables = command.environment();
        variables.put("PATH", System.getProperty("tutorial.maven") + "/bin:" + variables.get("PATH"));
        variables.put(
                "MAVEN_ARGS",
                "-Dmaven.repo.local=" + repository + " -Dmaven.repo.local.tail="
                        + System.getProperty("tutorial.repository"));
        variables.put("JDK_JAVA_OPTIONS", String.join(" ", Programs.LEAN));
        variables.put("MAVEN_OPTS", String.join(" ", Programs.LEAN)); // `hypha run` keeps the former from Maven
        return command;
    }
}
