package dev.hypha.stream.jdbc;

import dev.hypha.checkpoint.jdbc.internal.PostgresSettings;
import dev.hypha.checkpoint.spi.StoreOptions;
import dev.hypha.spi.internal.PasswordOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/// The address of a database, and how to log in. It opens nothing, and contains no password. Immutable.
public final class PostgresDatabase {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final String USERNAME = "username";
    private static final Pattern SECRETS = Pattern.compile("(?i)\\b(user|password|sslpassword)\\s*=|^[^?]*@");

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

    PostgresSettings settings() {
        // The server's own timeout comes first, as its message says more.
        return new PostgresSettings(
                "hypha-stream",
                url,
                Optional.ofNullable(login.get(USERNAME)),
                this::password,
                timeout,
                timeout.plusSeconds(2),
                PostgresSettings.Tls.VERIFY);
    }

    private Optional<String> password() {
        return new PasswordOptions(
                        Optional.ofNullable(login.get(PasswordOptions.FILE)).map(String::strip),
                        Optional.ofNullable(login.get(PasswordOptions.VARIABLE)).map(String::strip),
                        (option, how) -> SqlFailures.fatal("the option " + option + " of the sink 'postgresql' " + how
                                + "; provide it on every node"))
                .read();
    }

    @Override
    public String toString() {
        return url.replaceFirst("\\?.*", "");
    }
}
