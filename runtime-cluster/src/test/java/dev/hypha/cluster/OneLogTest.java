package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import dev.hypha.testkit.internal.SourceFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// All log messages of Hypha go to the logging library that a program has chosen for SLF4J.
@Timeout(60)
class OneLogTest {
    @TempDir
    private Path directory;

    @Test
    @Tag("process")
    void whatTheTransportSaysIsInTheLogOfTheProgram() throws IOException, InterruptedException {
        Path config = Files.writeString(
                directory.resolve("node.yaml"), "cluster: test\nnode: worker\nlisten: tcp://127.0.0.1:0\n");
        try (ChildJvm worker =
                        JvmCommand.of(EmbeddedWorker.class, config.toString()).start();
                Socket browser = new Socket(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(worker.endpoint().replaceFirst(".*:", "")))) {
            browser.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            worker.await("WARN dev.hypha.transport.internal.Doorkeeper - refused a connection from 127.0.0.1");
        }
    }

    @Test
    void nothingLogsByAnotherWay() throws IOException {
        List<String> others;
        try (Stream<Path> files = SourceFiles.below(Checkout.root())
                .filter(file -> file.toString().endsWith(".java")
                        && file.toString().replace('\\', '/').contains("/src/main/java/dev/hypha/"))) {
            others = files.filter(OneLogTest::logsByTheJdk).map(Path::toString).toList();
        }
        assertEquals(List.of(), others);
    }

    private static boolean logsByTheJdk(Path source) {
        try {
            String text = Files.readString(source);
            return text.contains("System.getLogger(")
                    || (text.contains("java.util.logging")
                            && !text.contains(".setLevel(")); // silencing a library is fine
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
