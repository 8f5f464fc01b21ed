package dev.hypha.checkpoint.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.PortClaims;
import dev.hypha.testkit.internal.TcpRelay;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What every module that writes to PostgreSQL must survive. Each test has a user with a schema of its name.
@Tag("process")
@Timeout(120)
public abstract class PostgresClientContract {

    private static final AtomicInteger USERS = new AtomicInteger();

    protected final Postgres server = Postgres.shared();
    protected final String user = "client_" + USERS.incrementAndGet();
    private final String createUser = "CREATE USER " + user + " PASSWORD 'sesame'";
    protected Path passwordFile;

    @TempDir
    private Path folder;

    /// A store or a sink. It can be used again after a failure.
    public interface Client extends Closeable {
        /// Stores a number once, however often it is called.
        void write(int number) throws Exception;
    }

    /// Opens a client for [#user] and [#passwordFile].
    protected abstract Client open(String url) throws Exception;

    /// The table that has a row for each number.
    protected abstract String table();

    @BeforeEach
    final void createUser() throws Exception {
        server.execute(createUser + "; CREATE SCHEMA AUTHORIZATION " + user);
        passwordFile = Files.writeString(folder.resolve("password"), "sesame\n");
    }

    protected final Client openAt(int... ports) throws Exception {
        return open(IntStream.of(ports)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/postgres?sslmode=disable")));
    }

    private void assertStored(int numbers) throws SQLException {
        assertEquals(List.of(String.valueOf(numbers)), server.execute("SELECT count(*) FROM " + user + "." + table()));
    }

    private static Optional<Exception> failureOf(Client client, int number) {
        try {
            client.write(number);
            return Optional.empty();
        } catch (Exception e) {
            return Optional.of(e);
        }
    }

    private static void writeAtLast(Client client, int number) {
        Await.value(() -> failureOf(client, number), Optional::isEmpty);
    }

    private void endSessions() throws SQLException {
        server.execute("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = '" + user + "'");
    }

    @Test
    final void aStandbyAsTheFirstHostIsPassedOver() throws Exception {
        Postgres standby = Postgres.standby(createUser);
        assertEquals(List.of("t"), standby.execute("SELECT pg_is_in_recovery()"));

        try (Client client = openAt(standby.port(), server.port())) {
            client.write(1);
        }
        assertStored(1);
    }

    @Test
    final void connectionsThatHaveBecomeReadOnlyAreReplaced() throws Exception {
        try (Client client = openAt(server.port())) {
            client.write(1);
            server.execute("ALTER USER " + user + " SET default_transaction_read_only = on");
            endSessions();
            Await.value(() -> failureOf(client, 2).orElseThrow(), e -> (e + " " + e.getCause()).contains("read-only"));
            server.execute("ALTER USER " + user + " RESET default_transaction_read_only");

            writeAtLast(client, 2);
        }
        assertStored(2);
    }

    @Test
    final void behindAPoolerNoTransactionNeedsTheSessionOfAnother() throws Exception {
        int port = PortClaims.next();
        try (ChildJvm _ = startPooler(port);
                Client client = openAt(port)) {
            for (int number = 1; number <= 20; number++) {
                client.write(number);
            }
        }
        assertStored(20);
    }

    @Test
    final void newConnectionsUseAChangedPassword() throws Exception {
        try (Client client = openAt(server.port())) {
            client.write(1);
            server.execute("ALTER USER " + user + " PASSWORD 'barley'");
            Files.writeString(passwordFile, "barley\n");
            endSessions();

            writeAtLast(client, 2);
        }
        assertStored(2);
    }

    @Test
    final void aSilentConnectionIsGivenUp() throws Exception {
        try (TcpRelay firewall = new TcpRelay(server.port());
                Client client = openAt(firewall.port())) {
            client.write(1);
            firewall.silence();

            writeAtLast(client, 2);
        }
        assertStored(2);
    }

    @Test
    final void allTablesMayBePublished() throws Exception {
        server.execute("CREATE PUBLICATION " + user + " FOR TABLES IN SCHEMA " + user);
        try (Client client = openAt(server.port())) {
            client.write(1);
            client.write(2);
        }
        assertStored(2);
    }

    protected final ChildJvm startPooler(int port) throws IOException {
        return PgBouncer.start(folder, port, user);
    }
}
