package dev.hypha.stream.jdbc;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.jdbc.BoundedSockets;
import dev.hypha.checkpoint.spi.StoreOptions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/// The address of a database, and how to log in. It opens nothing, and contains no password. Immutable.
public final class PostgresDatabase {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final String USERNAME = "username";
    private static final Pattern SECRETS = Pattern.compile("(?i)\\b(user|password|sslpassword)\\s*=|^[^?]*@");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)((localhost|127(\\.\\d+){3}|\\[::1])(,|$))+");

    private final String url;
    private final Map<String, String> login;
    final Duration timeout;

    private PostgresDatabase(String url, Map<String, String> login, Duration timeout) {
        this.url = url;
        this.login = login;
        this.timeout = timeout;
    }

    /// The database at `jdbc:postgresql://host:port/database`. Beyond loopback, `sslmode` is `verify-full` unless
    /// the URL sets it.
    ///
    /// @throws IllegalArgumentException if the URL has another form, a user or a password
    public static PostgresDatabase at(String url) {
        if (SECRETS.matcher(url).find()) { // the message must not show it
            throw new IllegalArgumentException(
                    "the url must have no user and no password; give username, and password-file or password-variable");
        }
        String jdbc = url.replaceFirst("^postgres(ql)?://", "jdbc:postgresql://");
        if (Driver.parseURL(jdbc, null) == null) {
            throw new IllegalArgumentException(
                    "the url must be jdbc:postgresql://host:port/database, was '" + url + "'");
        }
        return new PostgresDatabase(jdbc, Map.of(), TIMEOUT);
    }

    /// Sets the user.
    public PostgresDatabase username(String name) {
        return with(USERNAME, name);
    }

    /// Takes the password from the first line of a file on each worker.
    public PostgresDatabase passwordFile(Path file) {
        return with(StoreOptions.PASSWORD_FILE, file.toString());
    }

    /// Takes the password from an environment variable of each worker.
    public PostgresDatabase passwordVariable(String variable) {
        return with(StoreOptions.PASSWORD_VARIABLE, variable);
    }

    /// Sets how long connecting and each statement may take, from 1 s to 1 h; 30 s by default.
    public PostgresDatabase timeout(Duration limit) {
        if (limit.toSeconds() < 1 || limit.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("the timeout must be from 1s to 1h, was " + limit.toMillis() + "ms");
        }
        return new PostgresDatabase(url, login, limit);
    }

    private PostgresDatabase with(String option, String value) {
        Map<String, String> changed = new HashMap<>(login);
        changed.put(option, value);
        changed.values().removeIf(String::isBlank);
        if (changed.containsKey(StoreOptions.PASSWORD_FILE) && changed.containsKey(StoreOptions.PASSWORD_VARIABLE)) {
            throw new IllegalArgumentException("password-file and password-variable are both given; give one");
        }
        return new PostgresDatabase(url, changed, timeout);
    }

    Connection connect() throws SQLException {
        return Objects.requireNonNull(new Driver().connect(url, defaults()));
    }

    /// The driver's properties, which those of the URL override.
    Properties defaults() {
        String hosts = Objects.requireNonNull(Driver.parseURL(url, null)).getProperty("PGHOST", "");
        Properties properties = new Properties();
        Optional.ofNullable(login.get(USERNAME)).ifPresent(name -> properties.setProperty("user", name));
        password().ifPresent(password -> properties.setProperty("password", password));
        properties.setProperty("sslmode", LOOPBACK.matcher(hosts).matches() ? "prefer" : "verify-full");
        properties.setProperty("connectTimeout", String.valueOf(timeout.toSeconds()));
        // The server's own timeout comes first, as its message says more.
        properties.setProperty("socketTimeout", String.valueOf(timeout.toSeconds() + 2));
        properties.setProperty("socketFactory", BoundedSockets.class.getName());
        properties.setProperty("socketFactoryArg", String.valueOf(timeout.toMillis()));
        properties.setProperty("tcpKeepAlive", "true");
        // By default the driver stays with the first host that answers, also if that is a standby.
        properties.setProperty("targetServerType", hosts.contains(",") ? "primary" : "any");
        // Behind a pooler, each transaction may reach a session that lacks the statements of the one before.
        properties.setProperty("prepareThreshold", "0");
        properties.setProperty("logServerErrorDetail", "false"); // details contain whole rows
        properties.setProperty("ApplicationName", "hypha-stream");
        return properties;
    }

    private Optional<String> password() {
        try {
            return new StoreOptions("postgresql", login).password();
        } catch (CheckpointException e) {
            throw SqlFailures.fatal(String.valueOf(e.getMessage())
                            .replaceFirst("^.*?(the option \\S+ of the) checkpoint store", "$1 sink")
                    + "; provide it on every node");
        }
    }

    @Override
    public String toString() {
        return url.replaceFirst("\\?.*", "");
    }
}
