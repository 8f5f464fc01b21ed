package dev.hypha.checkpoint.jdbc;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// A pooler in front of the shared [Postgres].
public final class PgBouncer {
    private static final Path PGBOUNCER = Path.of("/usr/sbin/pgbouncer");

    private PgBouncer() {}

    /// Starts a PgBouncer that resets the session after each transaction.
    ///
    /// @param user one whose password is `sesame`
    public static ChildJvm start(Path folder, int port, String user) throws IOException {
        assumeTrue(Files.isExecutable(PGBOUNCER), "needs PgBouncer");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path users = Files.writeString(folder.resolve("users"), "\"" + user + "\" \"sesame\"\n");
        String account = System.getProperty("user.name").equals("root") ? "user = nobody" : "";
        Path settings = Files.writeString(
                folder.resolve("pgbouncer.ini"), """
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
                """.formatted(Postgres.shared().port(), port, users, account));
        ChildJvm pooler =
                ChildJvm.start(new ProcessBuilder(PGBOUNCER.toString(), settings.toString()).redirectErrorStream(true));
        pooler.await("process up");
        return pooler;
    }
}
