package dev.hypha.stream.jdbc;

import static dev.hypha.stream.Bags.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.View;
import dev.hypha.stream.spi.Sink;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The sink behind a real PgBouncer that gives each transaction another session.
@Timeout(120)
class PoolerTest {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");
    private static final Sink.Context<View> LANE =
            new Sink.Context<>("lane", DataType.of(View.class), Optional.empty());

    private final int port = FreePorts.next();
    private ChildJvm pooler;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Files.isExecutable(PGBOUNCER), "needs PgBouncer");
        Postgres.reset();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path users = Files.writeString(folder.resolve("users"), "\"postgres\" \"sesame\"\n");
        Path settings = Files.writeString(folder.resolve("pgbouncer.ini"), """
                [databases]
                postgres = host=127.0.0.1 port=%d
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = %s
                pool_mode = transaction
                server_reset_query_always = 1
                ignore_startup_parameters = extra_float_digits
                %s
                """.formatted(
                Postgres.port(), port, users, System.getProperty("user.name").equals("root") ? "user = nobody" : ""));
        pooler =
                ChildJvm.start(new ProcessBuilder(PGBOUNCER.toString(), settings.toString()).redirectErrorStream(true));
        pooler.await("process up");
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(pooler).ifPresent(ChildJvm::close);
    }

    private PostgresSink<View> sink(String password) throws IOException {
        return PostgresSink.into(
                Postgres.at(port).passwordFile(Files.writeString(folder.resolve("password"), password)), "views");
    }

    @Test
    void noTransactionNeedsTheSessionOfAnother() throws Exception {
        try (var lane = sink("sesame").openTransactions(LANE)) {
            for (int number = 1; number <= 20; number++) {
                lane.publish(number, List.of(View.of("/", number, 1)));
            }
        }
        assertEquals(20, Postgres.views().size());
    }

    @Test
    void aWrongPasswordEndsTheJob() throws IOException {
        PostgresSink<View> sink = sink("barley");
        assertContains("or the password", assertThrows(StreamException.class, () -> sink.open(LANE)));
    }
}
