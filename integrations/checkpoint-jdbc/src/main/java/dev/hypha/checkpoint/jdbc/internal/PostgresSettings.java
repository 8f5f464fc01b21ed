package dev.hypha.checkpoint.jdbc.internal;

import dev.hypha.spi.internal.Loopback;
import dev.hypha.spi.internal.OnceLog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/// How checkpoints, durable calls and streams connect to PostgreSQL. Properties in the URL override all of it.
///
/// @param application the name that the server shows, such as `hypha-durable`
/// @param password is asked for each new connection
/// @param connectTimeout for each host of the URL
/// @param answerTimeout how long a read or a write may make no progress
public record PostgresSettings(
        String application,
        String url,
        Optional<String> username,
        Supplier<Optional<String>> password,
        Duration connectTimeout,
        Duration answerTimeout,
        Tls tls) {
    private static final OnceLog WARNINGS = new OnceLog(PostgresSettings.class);

    /// What holds beyond loopback if the URL does not choose.
    public enum Tls {
        VERIFY,
        /// For stores whose releases have connected without it.
        WARN
    }

    /// The URL without its properties, for messages.
    public String address() {
        return url.replaceFirst("\\?.*", "");
    }

    /// The properties of the driver, with the password.
    public Properties properties() {
        Properties inUrl = inUrl();
        List<String> hosts = List.of(inUrl.getProperty("PGHOST", "").split(",", -1));
        Properties properties = new Properties();
        username.ifPresent(name -> properties.setProperty("user", name));
        password.get().ifPresent(secret -> properties.setProperty("password", secret));
        boolean isLocal = hosts.stream().allMatch(Loopback::isHost);
        if (tls == Tls.VERIFY) {
            properties.setProperty("sslmode", isLocal ? "prefer" : "verify-full");
        } else if (!choosesTls(inUrl)) {
            if (inUrl.containsKey("ssl")) { // such as ssl=on, which older drivers ignore and newer ones refuse
                properties.setProperty("sslmode", "prefer");
            }
            if (!isLocal) {
                WARNINGS.warn(
                        address(),
                        "connections to " + address() + " do not verify the server, and may be unencrypted;"
                                + " add ?sslmode=verify-full to the url, or ?sslmode=prefer to keep it so");
            }
        }
        properties.setProperty("connectTimeout", seconds(connectTimeout));
        properties.setProperty("socketTimeout", seconds(answerTimeout));
        properties.setProperty("socketFactory", "dev.hypha.checkpoint.jdbc.BoundedSockets");
        properties.setProperty("socketFactoryArg", String.valueOf(answerTimeout.toMillis()));
        properties.setProperty("tcpKeepAlive", "true");
        // By default the driver stays with the first host that answers. A single standby can still be read.
        properties.setProperty("targetServerType", hosts.size() > 1 ? "primary" : "any");
        properties.setProperty("logServerErrorDetail", "false"); // details contain whole rows
        properties.setProperty("ApplicationName", application);
        return properties;
    }

    private static boolean choosesTls(Properties inUrl) {
        return inUrl.containsKey("sslmode")
                || Stream.of("", "true", "false").anyMatch(each -> each.equalsIgnoreCase(inUrl.getProperty("ssl")));
    }

    private Properties inUrl() {
        return Objects.requireNonNullElseGet(Driver.parseURL(url, null), Properties::new);
    }

    private static String seconds(Duration timeout) {
        return String.valueOf(Math.max(1, timeout.toSeconds()));
    }

    /// Opens a connection. Behind a pooler it prepares no statements, as each transaction may reach another session.
    public Connection connect() throws SQLException {
        Connection connection = Objects.requireNonNull(new Driver().connect(url, properties()), "no URL of PostgreSQL");
        try {
            PGConnection driver = connection.unwrap(PGConnection.class);
            if (!inUrl().containsKey("prepareThreshold") && !isServedBy(driver.getBackendPID(), connection)) {
                driver.setPrepareThreshold(0);
            }
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /// A pooler announces a process id of its own making.
    private static boolean isServedBy(int announced, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_backend_pid()")) {
            return row.next() && row.getLong(1) == announced;
        }
    }

    @Override
    public String toString() {
        return address();
    }
}
