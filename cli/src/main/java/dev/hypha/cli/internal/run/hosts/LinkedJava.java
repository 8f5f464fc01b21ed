package dev.hypha.cli.internal.run.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.Digest;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A copy of this machine's Java without its tools, which `jlink` makes for hosts that have none.
final class LinkedJava {
    private static final Pattern MODULES = Pattern.compile(
            "java\\..*|jdk\\.(charsets|crypto\\..*|dynalink|httpserver|jfr|localedata|management.*|naming\\..*|net|security\\..*|unsupported|xml\\.dom|zipfs)");

    private LinkedJava() {}

    private static String hash() {
        return Digest.of(UTF_8.encode(Stream.of("java.vendor", "java.runtime.version", "os.name", "os.arch")
                        .map(System::getProperty)
                        .toList()
                + MODULES.pattern()));
    }

    /// The name of its folder on a host.
    static String name() {
        return hash().substring(0, ShippedFile.HASH_DIGITS) + "-java";
    }

    /// @param system what `uname -sm` prints
    static boolean runsOn(String system) {
        return plain(system).equals(plain(System.getProperty("os.name") + " " + System.getProperty("os.arch")));
    }

    private static String plain(String system) {
        return system.replace("Mac OS X", "Darwin").replace("amd64", "x86_64").replace("arm64", "aarch64");
    }

    static Path archive(RunCache cache) throws IOException {
        return cache.file(hash(), "java.tar.gz", archive -> {
            String modules = ModuleFinder.ofSystem().findAll().stream()
                    .map(module -> module.descriptor().name())
                    .filter(MODULES.asMatchPredicate())
                    .collect(Collectors.joining(","));
            String jlink =
                    Path.of(System.getProperty("java.home"), "bin", "jlink").toString();
            String home = cache.newFolder().resolve("java").toString();
            run(jlink, "--add-modules", modules, "--no-header-files", "--no-man-pages", "--output", home);
            run("tar", "-czf", archive.toString(), "-C", home, ".");
        });
    }

    private static void run(String... command) {
        String problem;
        try {
            Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
            problem = new String(tool.getInputStream().readAllBytes(), UTF_8).strip();
            if (tool.onExit().join().exitValue() == 0) {
                return;
            }
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        throw LaunchException.ofWorker(
                "no Java can be made for it, as " + command[0] + " has failed (" + problem + "); install one there");
    }
}
