package dev.hypha.checkpoint.jdbc;

import dev.hypha.testkit.internal.PortClaims;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/// A real PostgreSQL on loopback, which can be killed and started again. One for all test classes, as it takes
/// seconds to make; it ends with the JVM. Only the user `postgres` needs no password.
public final class Postgres {
    private static final int LAUNCHES_MAX = 400;

    private static Postgres shared;

    private final Path data;
    private final EmbeddedPostgres server;
    private final KeptSessions sessions;
    private List<String> command = List.of();

    /// The server, started by whoever asks first.
    public static synchronized Postgres shared() {
        if (shared == null) {
            shared = start();
        }
        return shared;
    }

    private static Postgres start() {
        try {
            return new Postgres(Files.createTempDirectory("hypha-postgres").resolve("data"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Starts a further server, runs some statements on it, and then makes it a hot standby. It ends with the JVM too.
    static Postgres standby(String statements) throws Exception {
        Postgres standby = start();
        standby.execute(statements);
        Files.createFile(standby.data.resolve("standby.signal"));
        standby.kill();
        standby.restart();
        return standby;
    }

    private Postgres(Path data) throws IOException {
        Path rules = Files.writeString(
                data.resolveSibling("hba.conf"),
                "host all postgres 127.0.0.1/32 trust\nhost all all 127.0.0.1/32 scram-sha-256\n");
        this.data = data;
        server = EmbeddedPostgres.builder()
                .setDataDirectory(data)
                .setCleanDataDirectory(true)
                .setPGStartupWait(Duration.ofSeconds(60))
                .setPort(PortClaims.next())
                .setServerConfig("hba_file", rules.toString())
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("max_connections", "100")
                .setServerConfig("fsync", "on") // as PostgreSQL is unless told otherwise
                .setServerConfig("full_page_writes", "on")
                .setServerConfig("synchronous_commit", "on")
                .start();
        sessions = new KeptSessions(server.getPostgresDatabase());
    }

    /// SIGKILL, to the server and all its processes. One that survived would keep the server from starting again.
    public void kill() throws IOException {
        Path pidFile = pidFile();
        ProcessHandle postmaster = postmaster();
        command = command(postmaster.info());
        List<ProcessHandle> backends = postmaster.descendants().toList();
        boolean unusedAsked = postmaster.destroyForcibly();
        backends.forEach(ProcessHandle::destroyForcibly);
        ProcessHandle unusedEnded = postmaster.onExit().join();
        Files.delete(pidFile);
    }

    private Path pidFile() {
        return data.resolve("postmaster.pid");
    }

    private ProcessHandle postmaster() throws IOException {
        long pid = Long.parseLong(Files.readAllLines(pidFile()).getFirst().strip());
        return ProcessHandle.of(pid).orElseThrow();
    }

    /// Sends a signal to all its processes, such as `-STOP` and `-CONT`.
    public void signal(String name) throws IOException, InterruptedException {
        List<String> kill = new ArrayList<>(List.of("kill", name));
        kill.add(String.valueOf(postmaster().pid()));
        postmaster().descendants().forEach(each -> kill.add(String.valueOf(each.pid())));
        int code = new ProcessBuilder(kill).inheritIO().start().waitFor();
        if (code != 0) {
            throw new IOException(kill + " ended with " + code);
        }
    }

    /// PostgreSQL does not run as root: as [EmbeddedPostgres] does, it is made to believe that it is someone
    /// else.
    private static List<String> command(ProcessHandle.Info info) {
        List<String> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("unshare", "-U"));
        }
        command.add(info.command().orElseThrow());
        command.addAll(List.of(info.arguments().orElseThrow()));
        if (System.getProperty("os.name").equals("Linux")) { // else it syncs thousands of files, one after the other
            command.addAll(List.of("-c", "recovery_init_sync_method=syncfs"));
        }
        return command;
    }

    /// After [#kill]. It waits as long as the server recovers, which takes longer with each table that tests have made.
    public void restart() throws IOException, InterruptedException {
        Process process = launch();
        for (int launches = 1; !accepts(); ) {
            if (launches == LAUNCHES_MAX) {
                throw new IOException(
                        "PostgreSQL does not start again: " + Files.readString(data.resolve("again.log")));
            }
            if (!process.isAlive()) { // those it had before have not all ended yet
                process = launch();
                launches++;
            }
            Thread.sleep(50);
        }
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("again.log").toFile())
                .start();
    }

    private boolean accepts() {
        try (Connection connection = connections().getConnection()) {
            return connection.isValid(5);
        } catch (SQLException e) {
            return false;
        }
    }

    public int port() {
        return server.getPort();
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres";
    }

    public DataSource connections() {
        return server.getPostgresDatabase();
    }

    /// Returns a session that may have been used before, which is much cheaper than one of [#connections]. It must not
    /// be used after it is closed.
    public Connection borrowSession(String schema) throws SQLException {
        return sessions.borrow(schema);
    }

    /// Runs statements, and returns the first column of a query.
    public List<String> execute(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = sessions.borrow("DEFAULT");
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }
}
