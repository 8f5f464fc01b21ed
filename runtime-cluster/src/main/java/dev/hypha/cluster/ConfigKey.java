package dev.hypha.cluster;

import dev.hypha.core.NodeOptions;
import dev.hypha.membership.MembershipOptions;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/// The runtime's own keys of a configuration. [ConfigKeys] joins them with those of libraries.
enum ConfigKey {
    MODE("mode", Kind.TEXT, "cluster"),
    CLUSTER("cluster", Kind.TEXT, ClusterRuntimeBuilder.DEFAULT_CLUSTER),
    NODE("node", Kind.TEXT, ""),
    CLIENT("client", Kind.FLAG, "false"),
    REPLICA("replica", Kind.FLAG, "false"),
    LISTEN("listen", Kind.TEXT, ""),
    ADVERTISE("advertise", Kind.TEXT, ""),
    PEERS("peers", Kind.LIST, ""),
    DISCOVERY("discovery", Kind.LIST, ""),
    CLUSTER_SIZE("cluster-size", Kind.NUMBER, "0"),
    QUORUM_MEMBERS("quorum-members", Kind.LIST, ""),
    FENCING("fencing", Kind.TEXT, "auto"),
    APPLICATION_VERSION("application-version", Kind.TEXT, ""),
    LABELS("labels", Kind.MAP, ""),
    TAINTS("taints", Kind.LIST, ""),
    RESOURCES("resources", Kind.MAP, ""),
    INSECURE("insecure", Kind.FLAG, "false"),
    SECURITY_POLICY("security.policy", Kind.PATH, ""),
    SECURITY_POLICY_MODE("security.policy-mode", Kind.TEXT, "enforce"),
    CONCURRENCY("concurrency", Kind.NUMBER, String.valueOf(NodeOptions.DEFAULT.concurrency())),
    SLOW_START("slow-start", Kind.FLAG, "true"),
    QUEUE_LENGTH("queue-length", Kind.NUMBER, String.valueOf(NodeOptions.DEFAULT.queueLength())),
    CANCEL_GRACE("cancel-grace", Kind.DURATION, Durations.text(NodeOptions.DEFAULT.cancelGrace())),
    PLACEMENT_TIMEOUT("placement-timeout", Kind.DURATION, Durations.text(NodeOptions.DEFAULT.placementTimeout())),
    DRAIN_TIMEOUT("drain-timeout", Kind.DURATION, Durations.text(NodeOptions.DEFAULT.drainTimeout())),
    RECONNECT_GRACE("reconnect-grace", Kind.DURATION, "0s"),
    DEAD_AFTER(
            "dead-after",
            Kind.DURATION,
            Durations.text(Duration.ofMillis(MembershipOptions.DEFAULT.suspicionMinMillis()))),
    CLOSE_ON_SHUTDOWN("close-on-shutdown", Kind.FLAG, "false"),
    EXIT_WHEN_STUCK_FOR("exit-when-stuck-for", Kind.TEXT, "never"),
    NODE_SETUPS("node-setups", Kind.FLAG, "false"),
    SETTINGS("settings", Kind.MAP, ""),
    CONNECT_TIMEOUT("connect-timeout", Kind.DURATION, Durations.text(ClusterRuntimeBuilder.DEFAULT_CONNECT_TIMEOUT)),
    CHECKPOINT_STORE("checkpoint.store", Kind.TEXT, ""),
    CHECKPOINT_PATH("checkpoint.path", Kind.PATH, ""),
    CHECKPOINT_URL("checkpoint.url", Kind.TEXT, ""),
    CHECKPOINT_USERNAME("checkpoint.username", Kind.TEXT, ""),
    CHECKPOINT_PASSWORD_FILE("checkpoint.password-file", Kind.PATH, ""),
    CHECKPOINT_PASSWORD_VARIABLE("checkpoint.password-variable", Kind.TEXT, ""),
    CHECKPOINT_TRUST_FILE("checkpoint.trust-file", Kind.PATH, ""),
    CHECKPOINT_TIMEOUT("checkpoint.timeout", Kind.DURATION, ""),
    CHECKPOINT_NAMESPACE("checkpoint.namespace", Kind.TEXT, ""),
    COORDINATION_ALGORITHM("coordination.algorithm", Kind.TEXT, "none"),
    COORDINATION_MEMBERS("coordination.members", Kind.LIST, ""),
    COORDINATION_EXPECT("coordination.expect", Kind.NUMBER, ""),
    COORDINATION_FOLDER("coordination.folder", Kind.PATH, ""),
    COORDINATION_LISTEN("coordination.listen", Kind.TEXT, ""),
    COORDINATION_ADVERTISE("coordination.advertise", Kind.TEXT, ""),
    COORDINATION_GROUPS("coordination.groups", Kind.NUMBER, "1"),
    COORDINATION_REPLICAS("coordination.replicas", Kind.NUMBER, "3"),
    COORDINATION_PROPOSAL_TIMEOUT("coordination.proposal-timeout", Kind.DURATION, "10s"),
    COORDINATION_ELECTION_TIMEOUT("coordination.election-timeout", Kind.DURATION, "1s"),
    COORDINATION_BATCH_SIZE("coordination.batch-size", Kind.NUMBER, "256"),
    COORDINATION_SNAPSHOT_BYTES("coordination.snapshot-bytes", Kind.SIZE, "16000000"),
    COORDINATION_CHECK_PERIOD("coordination.check-period", Kind.DURATION, "60s"),
    COORDINATION_REPLACE_AFTER("coordination.replace-after", Kind.DURATION, "300s"),
    METRICS_LISTEN("metrics.listen", Kind.TEXT, "off"),
    OTEL("otel", Kind.TEXT, "global"),
    LOCAL_NODES("local.nodes", Kind.NUMBER, "1"),
    LOCAL_TRANSPORT("local.transport", Kind.TEXT, "memory"),
    LOG_FORMAT("log.format", Kind.TEXT, "text"),
    LOG_CONTEXT_KEYS("log.context-keys", Kind.LIST, ""),
    CERTIFICATE("security.certificate", Kind.PATH, ""),
    KEY("security.key", Kind.PATH, ""),
    KEY_PASSPHRASE_FILE("security.key-passphrase-file", Kind.PATH, ""),
    TRUST("security.trust", Kind.PATH, ""),
    CRL("security.crl", Kind.PATH, ""),
    SECURITY_DIRECTORY("security.directory", Kind.PATH, ""),
    JOIN_TOKEN("security.join.token", Kind.TEXT, ""),
    JOIN_TOKEN_FILE("security.join.token-file", Kind.PATH, ""),
    JOIN_SERVER("security.join.server", Kind.TEXT, ""),
    RENEW("security.renew", Kind.FLAG, "false"),
    MAX_CONNECTION_AGE(
            "security.max-connection-age",
            Kind.DURATION,
            Durations.text(TlsOptions.DEFAULTS.renewal().ageMax()));

    /// The prefix of the options of a checkpoint store. The rest of the key is the store's own name for the option.
    private static final String CHECKPOINT_PREFIX = "checkpoint.";

    @SuppressWarnings("ImmutableEnumChecker") // a record of texts and an enum
    private final DeclaredKey declared;

    ConfigKey(String text, Kind kind, String defaultText) {
        declared = new DeclaredKey(text, kind, defaultText, "");
    }

    /// The key without a description, which `docs/configuration.md` has.
    DeclaredKey declared() {
        return declared;
    }

    /// The key as written in a file.
    String text() {
        return declared.text();
    }

    /// The default value; empty if there is none.
    String defaultText() {
        return declared.defaultText();
    }

    /// The option of a checkpoint store that the key sets, if any.
    Optional<String> checkpointOption() {
        return this != CHECKPOINT_STORE && text().startsWith(CHECKPOINT_PREFIX)
                ? Optional.of(text().substring(CHECKPOINT_PREFIX.length()))
                : Optional.empty();
    }

    /// Returns the key to which a path in a file belongs.
    static Optional<ConfigKey> of(String path) {
        return Arrays.stream(values()).filter(key -> key.declared.covers(path)).findAny();
    }
}
