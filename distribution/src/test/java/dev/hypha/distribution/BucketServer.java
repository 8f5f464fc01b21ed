package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/// A SeaweedFS on the loopback of some machine, which `Bucket.java` runs, fills and reads.
final class BucketServer implements AutoCloseable {
    final int port;
    private final Path folder;
    private final ChildJvm program;
    private int questions;

    /// @param onMachine the words before a command of that machine
    BucketServer(Path folder, List<String> onMachine) throws IOException {
        Programs.need(Installed.program("weed").isPresent(), "SeaweedFS");
        this.folder = folder;
        List<Object> command = new ArrayList<>(onMachine);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java"));
        command.addAll(Programs.LEAN);
        command.addAll(List.of("-cp", Programs.HOME.resolve("lib/*"), RunFixture.program("Bucket.java"), folder));
        program = ChildJvm.start(Programs.builder(command));
        port = Integer.parseInt(program.awaitGroup("ready at http://127.0.0.1:(\\d+)"));
    }

    /// What lets a program use it at a host.
    Map<String, String> variables(String host) {
        return Map.of(
                "HYPHA_S3_ENDPOINT",
                "http://" + host + ":" + port,
                "HYPHA_S3_INSECURE",
                "true",
                "HYPHA_S3_KEYS_FILE",
                folder.resolve("keys").toString());
    }

    /// The number tells equal questions apart.
    private String ask(String question) throws IOException {
        return RunFixture.ask(program, question + " #" + questions++);
    }

    /// Copies the files of a folder or a prefix to another one.
    void copy(Object from, Object to) throws IOException {
        ask("copy " + from + " " + to);
    }

    /// Counts the objects below a prefix, at any depth.
    int count(String prefix) throws IOException {
        return Integer.parseInt(ask("count " + prefix));
    }

    void restart() throws IOException {
        ask("restart");
    }

    /// Checks that a prefix has the files of a folder, as `Compress.java` writes them.
    void assertCompressed(Path in, String prefix) throws IOException {
        Path out = Files.createTempDirectory(folder, "out");
        copy(prefix, out);
        assertEquals(in.toFile().list().length, out.toFile().list().length);
        for (String each : in.toFile().list()) {
            try (InputStream content = new GZIPInputStream(Files.newInputStream(out.resolve(each + ".gz")))) {
                assertArrayEquals(Files.readAllBytes(in.resolve(each)), content.readAllBytes(), each);
            }
        }
    }

    @Override
    public void close() throws IOException {
        program.process().getOutputStream().close();
        program.process().onExit().join();
    }
}
