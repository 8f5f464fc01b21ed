package dev.hypha.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Uses the archive's `hypha run` in an empty folder, and ends all processes after each test.
@Tag("process")
@EnabledOnOs(OS.LINUX)
@ExtendWith(CachedArchive.class)
abstract class RunFixture {
    static final Path PRIMES = Programs.HOME.resolve("samples/scripts/Primes.java");
    static final Path PROBE = program("Probe.java");
    static final Path PAGES = program("Pages.java");
    static final String PRIMES_RESULT = "78498 primes below a million";

    /// Shared, so that each program is compiled once.
    static final Path CACHE = Programs.CACHES.resolve("runs");

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /// For the commands that start from now on.
    final Map<String, String> variables = new HashMap<>();

    /// The option for the heap of the command and its program.
    String heap = "-Xmx512m";

    /// The `bin/hypha` of the commands that start from now on.
    Path launcher = CachedArchive.LAUNCHER;

    /// The words before the commands that start from now on, which can put them on another machine.
    final List<String> prefix = new ArrayList<>();

    @TempDir
    Path folder;

    static Path program(String name) {
        return Path.of("src/test/programs", name).toAbsolutePath();
    }

    @AfterEach
    void endAll() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    /// Closes it after the test, and after all that starts later.
    <T extends AutoCloseable> T closeAtEnd(T server) {
        started.push(server);
        return server;
    }

    SshServer host(String name, String login) throws Exception {
        return closeAtEnd(new SshServer(name, folder.resolve("ssh_config"), login));
    }

    /// A host for a test that is not about a first start. It keeps the jars and classes that earlier ones have got.
    /// Not for `--on`, which leaves further files in the cache of a host.
    SshServer usedHost(String name, String login) throws Exception {
        SshServer server = host(name, login);
        server.shareCache();
        return server;
    }

    ChildJvm hypha(Object... words) throws IOException {
        // A shell starts background jobs with Ctrl-C ignored, and their children inherit that.
        Object[] command = join(words, "env", "--default-signal=INT", launcher);
        ProcessBuilder builder = Programs.builder(List.of(join(command, prefix.toArray())));
        builder.environment().putAll(variables);
        builder.environment().put("XDG_CACHE_HOME", CACHE.toString());
        builder.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
        builder.environment().put("JDK_JAVA_OPTIONS", heap + " " + CachedArchive.OPTIONS);
        ChildJvm process = ChildJvm.start(builder.directory(folder.toFile()));
        started.push(process);
        return process;
    }

    /// Runs a program with workers of its own.
    ChildJvm run(Object... words) throws IOException {
        return hypha(join(join(words, workerOptions()), "run"));
    }

    /// The JVMs of short forms start with less work.
    static Object[] workerOptions() {
        return Trial.FULL
                ? new Object[0]
                : Programs.LEAN.stream().map(option -> "-J" + option).toArray();
    }

    ChildJvm runOn(String hosts, Object... words) throws IOException {
        return run(join(words, "--ssh-config", "ssh_config", "--ssh", hosts));
    }

    static Object[] join(Object[] last, Object... first) {
        return Stream.concat(Stream.of(first), Stream.of(last)).toArray();
    }

    /// A copy of [#PROBE] that greets as the second edition.
    Path editedProbe() throws IOException {
        return Files.writeString(
                folder.resolve("Probe.java"), Files.readString(PROBE).replace("first edition", "second edition"));
    }

    static void tell(ChildJvm probe, String line) throws IOException {
        probe.process().outputWriter(UTF_8).append(line + "\n").flush();
    }

    static String ask(ChildJvm probe, String line) throws IOException {
        tell(probe, line);
        return probe.awaitGroup(Pattern.quote(line) + " -> (.*)");
    }

    /// Lets the probe return, and gives all its output.
    static String finish(ChildJvm probe) throws Exception {
        probe.process().getOutputStream().close();
        return probe.endsWith(0);
    }

    /// Lets a function print 1 GB in the trial, and ends the probe.
    static void assertEachLineOfAFloodIsShownOrCounted(ChildJvm probe) throws Exception {
        int lines = Trial.size(20_000, 1_000_000);
        ask(probe, "flood " + lines);
        long shown = finish(probe).lines().filter(line -> line.endsWith("xxx")).count();
        long dropped = Long.parseLong(
                probe.awaitGroup("([\\d,]+) lines of output dropped").replace(",", ""));
        assertEquals(lines, shown + dropped);
    }
}
