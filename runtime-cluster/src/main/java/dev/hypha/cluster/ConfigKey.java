package dev.hypha.cluster;

import dev.hypha.core.NodeOptions;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.Spelling;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The keys of a configuration, as `docs/configuration.md` lists them.
enum ConfigKey {
    MODE("mode", "cluster"),
    CLUSTER("cluster", ClusterRuntimeBuilder.DEFAULT_CLUSTER),
    NODE("node", ""),
    CLIENT("client", "false"),
    REPLICA("replica", "false"),
    LISTEN("listen", ""),
    ADVERTISE("advertise", ""),
    PEERS("peers", ""),
    DISCOVERY("discovery", ""),
    CLUSTER_SIZE("cluster-size", "0"),
    FENCING("fencing", "auto"),
    APPLICATION_VERSION("application-version", ""),
    LABELS("labels", ""),
    TAINTS("taints", ""),
    RESOURCES("resources", ""),
    INSECURE("insecure", "false"),
    SECURITY_POLICY("security.policy", ""),
    SECURITY_POLICY_MODE("security.policy-mode", "enforce"),
    CONCURRENCY("concurrency", String.valueOf(NodeOptions.DEFAULT.concurrency())),
    QUEUE_LENGTH("queue-length", String.valueOf(NodeOptions.DEFAULT.queueLength())),
    CANCEL_GRACE("cancel-grace", Durations.text(NodeOptions.DEFAULT.cancelGrace())),
    PLACEMENT_TIMEOUT("placement-timeout", Durations.text(NodeOptions.DEFAULT.placementTimeout())),
    DRAIN_TIMEOUT("drain-timeout", Durations.text(NodeOptions.DEFAULT.drainTimeout())),
    CLOSE_ON_SHUTDOWN("close-on-shutdown", "false"),
    NODE_SETUPS("node-setups", "false"),
    SETTINGS("settings", ""),
    CONNECT_TIMEOUT("connect-timeout", Durations.text(ClusterRuntimeBuilder.DEFAULT_CONNECT_TIMEOUT)),
    CHECKPOINT_STORE("checkpoint.store", ""),
    CHECKPOINT_PATH("checkpoint.path", ""),
    CHECKPOINT_URL("checkpoint.url", ""),
    CHECKPOINT_USERNAME("checkpoint.username", ""),
    CHECKPOINT_PASSWORD_FILE("checkpoint.password-file", ""),
    CHECKPOINT_PASSWORD_VARIABLE("checkpoint.password-variable", ""),
    CHECKPOINT_TRUST_FILE("checkpoint.trust-file", ""),
    CHECKPOINT_TIMEOUT("checkpoint.timeout", ""),
    CHECKPOINT_NAMESPACE("checkpoint.namespace", ""),
    COORDINATION_ALGORITHM("coordination.algorithm", "none"),
    COORDINATION_MEMBERS("coordination.members", ""),
    COORDINATION_EXPECT("coordination.expect", ""),
    COORDINATION_FOLDER("coordination.folder", ""),
    COORDINATION_LISTEN("coordination.listen", ""),
    COORDINATION_ADVERTISE("coordination.advertise", ""),
    COORDINATION_GROUPS("coordination.groups", "1"),
    COORDINATION_REPLICAS("coordination.replicas", "3"),
    COORDINATION_PROPOSAL_TIMEOUT("coordination.proposal-timeout", "10s"),
    COORDINATION_ELECTION_TIMEOUT("coordination.election-timeout", "1s"),
    COORDINATION_BATCH_SIZE("coordination.batch-size", "256"),
    COORDINATION_SNAPSHOT_BYTES("coordination.snapshot-bytes", "16000000"),
    COORDINATION_CHECK_PERIOD("coordination.check-period", "60s"),
    COORDINATION_REPLACE_AFTER("coordination.replace-after", "300s"),
    ROLLOUT_DRIVE("rollout.drive", "false"),
    ROLLOUT_ALLOW("rollout.allow", ""),
    ROLLOUT_SETTINGS("rollout.settings", ""),
    ROLLOUT_TOKEN_FILE("rollout.token-file", ""),
    ROLLOUT_TAKEOVER("rollout.takeover", "8s"),
    METRICS_LISTEN("metrics.listen", "off"),
    OTEL("otel", "global"),
    LOCAL_NODES("local.nodes", "1"),
    LOCAL_TRANSPORT("local.transport", "memory"),
    LOG_FORMAT("log.format", "text"),
    LOG_CONTEXT_KEYS("log.context-keys", ""),
    CERTIFICATE("security.certificate", ""),
    KEY("security.key", ""),
    KEY_PASSPHRASE_FILE("security.key-passphrase-file", ""),
    TRUST("security.trust", ""),
    CRL("security.crl", ""),
    SECURITY_DIRECTORY("security.directory", ""),
    JOIN_TOKEN("security.join.token", ""),
    JOIN_TOKEN_FILE("security.join.token-file", ""),
    JOIN_SERVER("security.join.server", ""),
    RENEW("security.renew", "false"),
    MAX_CONNECTION_AGE(
            "security.max-connection-age",
            Durations.text(TlsOptions.DEFAULTS.renewal().ageMax()));

    /// The prefix of all environment variables.
    static final String VARIABLE_PREFIX = "HYPHA_";

    /// The prefix of the options of a checkpoint store. The rest of the key is the store's own name for the option.
    private static final String CHECKPOINT_PREFIX = "checkpoint.";

    private final String text;
    private final String defaultText;

    ConfigKey(String text, String defaultText) {
        this.text = text;
        this.defaultText = defaultText;
    }

    /// The key as written in a file.
    String text() {
        return text;
    }

    /// The default value; empty if there is none.
    String defaultText() {
        return defaultText;
    }

    /// The environment variable that overrides the file.
    String variable() {
        return VARIABLE_PREFIX + text.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
    }

    /// Whether several values may be given.
    boolean isList() {
        return this == PEERS
                || this == DISCOVERY
                || this == TAINTS
                || this == LOG_CONTEXT_KEYS
                || this == COORDINATION_MEMBERS
                || this == ROLLOUT_ALLOW
                || isMap();
    }

    /// Whether its values have names, which follow the key: `labels.zone`.
    boolean isMap() {
        return this == LABELS || this == RESOURCES || this == SETTINGS || this == ROLLOUT_SETTINGS;
    }

    /// The option of a checkpoint store that the key sets, if any.
    Optional<String> checkpointOption() {
        return this != CHECKPOINT_STORE && text.startsWith(CHECKPOINT_PREFIX)
                ? Optional.of(text.substring(CHECKPOINT_PREFIX.length()))
                : Optional.empty();
    }

    /// Returns the key to which a path in a file belongs.
    static Optional<ConfigKey> of(String path) {
        return Arrays.stream(values())
                .filter(key -> key.text.equals(path) || key.nameIn(path).isPresent())
                .findAny();
    }

    /// Returns the name that follows this key in a path, if any.
    Optional<String> nameIn(String path) {
        String prefix = text + ".";
        return isMap() && path.startsWith(prefix) && path.length() > prefix.length()
                ? Optional.of(path.substring(prefix.length()))
                : Optional.empty();
    }

    /// Returns the key whose text is most similar. A superfluous word at the end, as in `cluster.name`, counts as
    /// two letters.
    ///
    /// @param typed the text of a key in a file, or the name of an environment variable without the prefix
    static ConfigKey nearest(String typed) {
        ConfigKey best = MODE;
        int bestDistance = Integer.MAX_VALUE;
        for (ConfigKey key : values()) {
            String text = bare(key.text);
            int distance = Spelling.distance(bare(typed), text);
            if (bare(typed).startsWith(text + "-")) {
                distance = Math.min(distance, 2);
            }
            if (distance < bestDistance) {
                best = key;
                bestDistance = distance;
            }
        }
        return best;
    }

    /// Normalises a text, because separators between words and letter case do not matter.
    private static String bare(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[._]", "-");
    }
}
