package dev.hypha.checkpoint.jdbc;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.jdbc.internal.PostgresPool;
import dev.hypha.checkpoint.jdbc.internal.PostgresSettings;
import dev.hypha.checkpoint.spi.StoreOptions;
import dev.hypha.spi.internal.SecretFiles;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;

/// Creates the connections to the database that the options name, and a store that uses them.
final class JdbcPool {
    static final String URL = "url";
    static final String USERNAME = "username";
    static final String TIMEOUT = "timeout";
    static final String NAMESPACE = "namespace";
    static final Set<String> OPTIONS =
            Set.of(URL, USERNAME, StoreOptions.PASSWORD_FILE, StoreOptions.PASSWORD_VARIABLE, TIMEOUT, NAMESPACE);

    private static final String FORM = "jdbc:postgresql://host:port/database";
    private static final Pattern SECRETS =
            Pattern.compile("[?&](user|password|sslpassword)=|//[^/]*@", Pattern.CASE_INSENSITIVE);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final int CONNECTIONS_MAX = 8;

    private JdbcPool() {}

    static CheckpointStore open(StoreOptions options) {
        String url = options.required(URL, FORM);
        if (SECRETS.matcher(url).find()) { // the message must not show it
            throw options.wrong(
                    URL,
                    "must have no user and no password; give " + USERNAME + " and " + StoreOptions.PASSWORD_FILE
                            + " or " + StoreOptions.PASSWORD_VARIABLE);
        }
        if (!url.startsWith("jdbc:postgresql:")) {
            throw options.wrong(URL, "must be " + FORM + ", was '" + url + "'");
        }
        String table = JdbcCheckpointStore.DEFAULT_TABLE;
        String namespace = options.text(NAMESPACE).orElse(table);
        if (!JdbcCheckpointStore.isTable(namespace)) {
            throw options.wrong(
                    NAMESPACE,
                    "must be the name of a table, maybe after that of a schema and a dot: lower case letters, digits"
                            + " and _, 1 to 60 each; was '" + namespace + "'");
        }
        Duration timeout = options.duration(TIMEOUT, DEFAULT_TIMEOUT);
        PostgresSettings settings = new PostgresSettings(
                "hypha-checkpoint",
                url,
                options.text(USERNAME),
                SecretFiles.rereading(options::password),
                timeout,
                timeout,
                PostgresSettings.Tls.WARN);
        return new JdbcCheckpointStore(
                PostgresPool.open(settings, CONNECTIONS_MAX), namespace, settings.address(), true);
    }
}
