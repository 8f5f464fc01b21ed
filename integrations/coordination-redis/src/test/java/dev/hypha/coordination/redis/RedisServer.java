package dev.hypha.coordination.redis;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A real Redis on loopback that syncs every write.
final class RedisServer implements AutoCloseable {
    private static final Path REDIS = Path.of("/usr/bin/redis-server");

    final int port = FreePorts.next();
    private final List<String> command = new ArrayList<>();
    private ChildJvm process;

    RedisServer(Path folder, String... options) throws IOException {
        assumeTrue(Files.isExecutable(REDIS), "needs Redis");
        command.addAll(List.of(
                REDIS.toString(),
                "--port",
                Integer.toString(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                folder.toString(),
                "--appendonly",
                "yes",
                "--appendfsync",
                "always"));
        command.addAll(List.of(options));
        start();
    }

    private void start() throws IOException {
        process = ChildJvm.start(new ProcessBuilder(command));
        process.await("Ready to accept connections");
    }

    void killAndRestart() throws IOException {
        process.close();
        start();
    }

    String url() {
        return "redis://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.close();
    }
}
