package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.Trial;
import dev.hypha.testkit.soak.Soak;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// Runs other programs, with the built `hypha` on their PATH.
final class Programs {
    /// The archive. Take the pages of its manual from [#page].
    static final Path HOME = archive();

    /// For what tests make once and then share. Each build of the archive deletes it.
    static final Path CACHES = Path.of("target/test-caches").toAbsolutePath();

    /// The options of `JvmCommand` for the compiler and the collector.
    static final List<String> LEAN = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=128m");

    private Programs() {}

    record Result(int exit, String output) {}

    /// Tells the gate that tests of the archive depend on the folders that it ships, but for the manual.
    private static Path archive() {
        try {
            String assembly = Files.readString(Path.of("src/assembly.xml"));
            Stream<String> shipped = Pattern.compile("<include>(?!docs/|CHANGELOG)(.*?)(/\\*\\*)?</include>")
                    .matcher(assembly)
                    .results()
                    .map(include -> include.group(1));
            return Checkout.rootFor(
                            Stream.concat(Stream.of("tools/launcher"), shipped).toArray(String[]::new))
                    .resolve("distribution/target/hypha");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The text of a page of the archive's manual, such as `docs/tutorial.md`.
    static String page(String path) throws IOException {
        Checkout.file(path); // tells the gate that the test depends on the page's source
        return Files.readString(HOME.resolve(path));
    }

    static ProcessBuilder builder(List<?> words) {
        ProcessBuilder builder =
                new ProcessBuilder(words.stream().map(String::valueOf).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("HYPHA_"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PATH", HOME.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("KUBECONFIG", "/dev/null"); // no test may reach the user's cluster
        builder.environment().put("XDG_CACHE_HOME", "/dev/null"); // nor make a cache in the background
        return builder.redirectErrorStream(true);
    }

    /// A missing program ends with 127, as in a shell.
    static Result attempt(Object... words) throws InterruptedException {
        try {
            Process process = builder(List.of(words)).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), output);
        } catch (IOException e) {
            return new Result(127, e.toString());
        }
    }

    static String run(Object... words) throws InterruptedException {
        Result result = attempt(words);
        assertEquals(0, result.exit(), () -> List.of(words) + ": " + result.output());
        return result.output();
    }

    /// Skips the test if something is missing. A trial fails instead.
    static void need(boolean present, String what) {
        assertTrue(present || !Trial.FULL, "this trial needs " + what);
        assumeTrue(present, "this test needs " + what);
    }

    /// Sets up the archive in a new folder, with the functions of these tests as jars in `functions`.
    static Path install(Path home) throws Exception {
        Path launcher = Files.createDirectories(home.resolve("bin")).resolve("hypha");
        Files.copy(HOME.resolve("bin/hypha"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(home.resolve("lib"), HOME.resolve("lib"));
        Path functions = Files.createDirectory(home.resolve("functions"));
        assertEquals(
                0,
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cf", functions + "/work.jar", "-C", "target/test-classes", "."));
        URI soak =
                Soak.class.getProtectionDomain().getCodeSource().getLocation().toURI();
        Files.copy(Path.of(soak), functions.resolve("soak.jar"));
        return launcher;
    }
}
