package dev.hypha.distribution;

import dev.hypha.spi.internal.NodeFolder;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A second installation of the archive, in which `hypha cache` has run, so that its commands and their local workers
/// start with half the work. Tests of a first start use [Programs#HOME], and so do the full forms of trials.
final class CachedArchive implements BeforeAllCallback {
    private static final Path HOME = Trial.FULL ? Programs.HOME : Programs.CACHES.resolve("hypha");
    private static final Path MADE = Programs.CACHES.resolve("hypha.made");

    static final Path LAUNCHER = HOME.resolve("bin/hypha");

    /// For the JVM of a command. With `-Xshare`, the launcher makes no cache in the background.
    static final String OPTIONS = Trial.FULL ? "-Xshare:auto" : String.join(" ", Programs.LEAN);

    /// The launcher trains with `nice -n 10 env -i VARIABLE... java`, which would take minutes on a busy machine.
    private static final String MAKE_CACHE = """
            nice() { env -i "JAVA_TOOL_OPTIONS=$LEAN" "${@:5}"; }
            export -f nice
            LEAN=$1 "$0" cache
            """;

    /// The first JVM of the tests makes it, and the others wait.
    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        if (Trial.FULL) {
            return;
        }
        Path lock = Files.createDirectories(Programs.CACHES).resolve("hypha.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            if (!Files.exists(MADE)) {
                make();
                Files.createFile(MADE);
            }
        }
    }

    private static void make() throws IOException, InterruptedException {
        NodeFolder.deleteTree(HOME);
        try (Stream<Path> all = Files.walk(Programs.HOME)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                Path link = HOME.resolve(Programs.HOME.relativize(each));
                Files.createDirectories(link.getParent());
                Files.createLink(link, each);
            }
        }
        Programs.run("bash", "-ec", MAKE_CACHE, LAUNCHER, OPTIONS);
    }
}
