package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.core.NodeOptions;
import dev.hypha.discovery.DiscoverySpec;
import dev.hypha.local.LocalTransport;
import dev.hypha.security.ConnectionRenewal;
import dev.hypha.security.join.Enrolment;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.security.tls.CredentialFiles;
import dev.hypha.security.tls.CredentialPaths;
import dev.hypha.security.tls.CredentialSource;
import dev.hypha.security.tls.MutualTls;
import dev.hypha.security.tls.TlsOptions;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of a configuration file and its environment; `docs/configuration.md` lists the keys.
///
/// ```java
/// ClusterRuntime runtime = ClusterRuntime.builder()
///         .config(ClusterConfig.load(Path.of("cluster.yaml")))
///         .bind(Geocoder.class, geocoder)
///         .start();
/// ```
///
/// @param mode local or clustered
/// @param identity the names, role, labels, taints and resources of the node
/// @param network where it listens and which nodes it connects to
/// @param authorization the permissions on the node
/// @param fencing which part of a divided cluster continues as before
/// @param options the node's tuning options
/// @param checkpoints where it keeps checkpoints
/// @param observation the settings for the listeners that create metrics and traces
/// @param local the logical nodes of a local runtime
/// @param tls the certificates with which connections are encrypted and authenticated; empty for plaintext
/// @param logFormat how `hypha node` writes its log; a program that starts nodes itself configures its own log
public record ClusterConfig(
        Mode mode,
        Identity identity,
        Network network,
        Authorization authorization,
        Fencing fencing,
        NodeOptions options,
        Checkpoints checkpoints,
        Observing observation,
        Local local,
        Optional<Tls> tls,
        LogFormat logFormat) {
    /// The kind of runtime that is started.
    public enum Mode {
        /// Logical nodes in this JVM; the network settings are ignored.
        LOCAL,
        /// One node of a cluster.
        CLUSTER
    }

    /// The identity of the node.
    ///
    /// @param cluster the cluster's name
    /// @param node the node's name, or empty for a random one
    /// @param client whether the node only spawns calls
    /// @param labels its labels
    /// @param taints its taints
    /// @param resources the amounts of the resources that calls can hold while they run, by name
    public record Identity(
            String cluster,
            Optional<NodeId> node,
            boolean client,
            Map<String, String> labels,
            List<Taint> taints,
            Map<String, Long> resources) {
        /// Copies the collections.
        public Identity {
            labels = Map.copyOf(labels);
            taints = List.copyOf(taints);
            resources = Map.copyOf(resources);
        }
    }

    /// The endpoints where the node listens and to which it connects.
    ///
    /// @param listen where it accepts connections, empty for a client
    /// @param advertise the endpoint to which other nodes connect, if it differs from the one where the
    ///     node listens
    /// @param peers some nodes of the cluster, possibly including this one
    /// @param discovery other ways to find nodes
    /// @param insecure whether plaintext may leave this machine
    /// @param connectTimeout how long a client waits for a first node
    public record Network(
            Optional<Endpoint> listen,
            Optional<Endpoint> advertise,
            List<Endpoint> peers,
            List<DiscoverySpec> discovery,
            boolean insecure,
            Duration connectTimeout) {
        /// Copies the lists.
        public Network {
            peers = List.copyOf(peers);
            discovery = List.copyOf(discovery);
        }
    }

    /// The permissions on the node.
    ///
    /// @param policy a file in YAML, if there is one
    /// @param mode what happens to calls that the policy denies
    public record Authorization(Optional<Path> policy, PolicyAuthorizer.Mode mode) {}

    /// The node's certificate, and the authorities that it trusts.
    ///
    /// @param files the paths of the files
    /// @param enrolment how the node obtains the files, if it does so itself
    /// @param connectionAgeMax when connections are renewed
    public record Tls(CredentialPaths files, Optional<Enrolment> enrolment, Duration connectionAgeMax) {
        /// Reads the files and watches them for changes from then on. If there is a token and no certificate
        /// yet, this first joins the cluster, which blocks for the network.
        ///
        /// @return what secures the connections
        /// @throws dev.hypha.security.SecurityRefusal if the files cannot be used, or the node could not join
        public MutualTls open() {
            ConnectionRenewal renewal = new ConnectionRenewal(
                    connectionAgeMax, TlsOptions.DEFAULTS.renewal().spread());
            CredentialSource source = enrolment.isPresent() ? enrolment.get().open() : CredentialFiles.open(files);
            return MutualTls.of(source, TlsOptions.DEFAULTS.withRenewal(renewal));
        }
    }

    /// The part of a divided cluster that continues as before.
    ///
    /// @param policy which part continues as before
    /// @param clusterSize how many workers the whole cluster has, 0 if that is not fixed
    public record Fencing(FencingPolicy policy, int clusterSize) {}

    /// The store for checkpoints.
    ///
    /// @param store the kind of store, such as `file`; empty for none
    /// @param options its options by name, without secrets
    public record Checkpoints(Optional<String> store, Map<String, String> options) {
        /// No store.
        public static final Checkpoints NONE = new Checkpoints(Optional.empty(), Map.of());

        /// Copies the map.
        public Checkpoints {
            options = Map.copyOf(options);
        }
    }

    /// The settings of metrics and traces, which their artifacts read if they are on the class path, and the
    /// settings of a node that is embedded in a program.
    ///
    /// @param settings the values by key; settings that are not given are missing
    public record Observing(Map<String, String> settings) {
        private static final Set<String> OF_THE_PROGRAM = Set.of(
                ConfigKey.CLOSE_ON_SHUTDOWN.text(),
                ConfigKey.EXIT_WHEN_STUCK_FOR.text(),
                ConfigKey.QUORUM_MEMBERS.text(),
                ConfigKey.RECONNECT_GRACE.text(),
                ConfigKey.DEAD_AFTER.text(),
                ConfigKey.REPLICA.text(),
                ConfigKey.SLOW_START.text(),
                ConfigKey.NODE_SETUPS.text(),
                ConfigKey.LOG_CONTEXT_KEYS.text(),
                ConfigKey.APPLICATION_VERSION.text());
        /// The prefix of the names of settings for setups.
        static final String SETTINGS = ConfigKey.SETTINGS.text() + ".";

        /// Copies the map.
        public Observing {
            settings = Map.copyOf(settings);
        }

        /// Returns the settings that listeners receive.
        Map<String, String> forListeners() {
            Map<String, String> forListeners = new HashMap<>(settings);
            forListeners.keySet().removeIf(key -> OF_THE_PROGRAM.contains(key) || key.startsWith(SETTINGS));
            forListeners.keySet().removeAll(forServices().keySet());
            return forListeners;
        }

        /// Returns the settings of the node's services.
        Map<String, String> forServices() {
            Map<String, String> forServices = new HashMap<>(settings);
            forServices
                    .keySet()
                    .removeIf(key -> !key.startsWith(CoordinationReader.PREFIX) && !ConfigKeys.isOfLibrary(key));
            return forServices;
        }
    }

    /// The logical nodes of a local runtime.
    ///
    /// @param nodes the number of nodes
    /// @param transport how they are connected
    public record Local(int nodes, LocalTransport transport) {}

    /// Whether the node is one of several clients with the same name.
    ///
    /// @return the value of `replica`
    public boolean replica() {
        return observation.settings().containsKey(ConfigKey.REPLICA.text());
    }

    /// Whether a node that is part of a program drains and leaves the cluster when the JVM shuts down.
    ///
    /// @return the value of `close-on-shutdown`
    public boolean closeOnShutdown() {
        return observation.settings().containsKey(ConfigKey.CLOSE_ON_SHUTDOWN.text());
    }

    /// The value of `exit-when-stuck-for`; empty for `never`.
    Optional<Duration> exitWhenStuckFor() {
        return duration(ConfigKey.EXIT_WHEN_STUCK_FOR);
    }

    /// The value of such a key, if it is given.
    Optional<Duration> duration(ConfigKey key) {
        return Optional.ofNullable(observation.settings().get(key.text())).map(Durations::parse);
    }

    /// Whether a node that is part of a program is set up by the [dev.hypha.spi.NodeSetup]s on the class path.
    ///
    /// @return the value of `node-setups`
    public boolean nodeSetups() {
        return observation.settings().containsKey(ConfigKey.NODE_SETUPS.text());
    }

    /// Whether a node starts few calls of a function at first, and more while that pays.
    ///
    /// @return the value of `slow-start`
    public boolean slowStart() {
        return !"false".equals(observation.settings().get(ConfigKey.SLOW_START.text()));
    }

    /// The keys of `log.context-keys`.
    List<String> logContextKeys() {
        @Nullable String keys = observation.settings().get(ConfigKey.LOG_CONTEXT_KEYS.text());
        return keys == null ? List.of() : List.of(keys.split(",", -1));
    }

    /// The workers that count for a quorum.
    ///
    /// @return the value of `quorum-members`; empty if all count
    public Set<NodeId> quorumMembers() {
        return Optional.ofNullable(observation.settings().get(ConfigKey.QUORUM_MEMBERS.text())).stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(NodeId::new)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// The version of the application, which operators see.
    ///
    /// @return the value of `application-version`
    public Optional<String> applicationVersion() {
        return Optional.ofNullable(observation.settings().get(ConfigKey.APPLICATION_VERSION.text()));
    }

    /// Returns the settings for setups.
    ///
    /// @return the values under `settings`, by name
    public Map<String, String> settings() {
        Map<String, String> named = new HashMap<>();
        observation.settings().forEach((key, value) -> {
            if (key.startsWith(Observing.SETTINGS)) {
                named.put(key.substring(Observing.SETTINGS.length()), value);
            }
        });
        return named;
    }

    /// Reads a file, and the environment variables that override it.
    ///
    /// @param file `.yaml`, `.yml` or `.properties`
    /// @return the configuration
    /// @throws ConfigException if the file cannot be read, or has unknown keys or invalid values; it lists
    ///     all problems
    public static ClusterConfig load(Path file) {
        return load(file, System.getenv());
    }

    /// Reads a file, and the variables that override it. Logs a warning for each variable that starts with `HYPHA_`
    /// and is not a setting.
    ///
    /// @param file `.yaml`, `.yml` or `.properties`
    /// @param environment variables by name; those that start with `HYPHA_` and name a key count
    /// @return the configuration
    /// @throws ConfigException if the file cannot be read, or has unknown keys or invalid values; it lists
    ///     all problems
    public static ClusterConfig load(Path file, Map<String, String> environment) {
        Settings settings = new Settings();
        readFile(file, settings);
        readEnvironment(environment, settings, ConfigKeys.all());
        ClusterConfig config = ConfigReader.read(settings);
        UnknownVariables.warn(environment, config);
        return config;
    }

    /// Reads only environment variables. Unless they say otherwise, the mode is `local` if they name no address, a node
    /// that only has peers is a client, and the `NodeSetup`s of the class path run.
    ///
    /// @param environment variables by name; those that start with `HYPHA_` and name a key count
    /// @return the configuration
    /// @throws ConfigException if a value is invalid
    public static ClusterConfig ofEnvironment(Map<String, String> environment) {
        Settings settings = new Settings();
        readEnvironment(environment, settings, ConfigKeys.all());
        if (settings.get(ConfigKey.LISTEN) == null) {
            if (settings.get(ConfigKey.PEERS) == null && settings.get(ConfigKey.DISCOVERY) == null) {
                defaultToLocal(settings);
            } else {
                putDefault(settings, ConfigKey.CLIENT, "true");
            }
        }
        putDefault(settings, ConfigKey.NODE_SETUPS, "true");
        ClusterConfig config = ConfigReader.read(settings);
        UnknownVariables.warn(environment, config);
        return config;
    }

    static void defaultToLocal(Settings settings) {
        settings.isLocalByDefault = settings.get(ConfigKey.MODE) == null;
        putDefault(settings, ConfigKey.MODE, "local");
    }

    private static void putDefault(Settings settings, ConfigKey key, String value) {
        if (settings.get(key) == null) {
            settings.put(key.text(), List.of(value), "the default without a file");
        }
    }

    static void readFile(Path file, Settings settings) {
        String name = file.getFileName() == null
                ? file.toString()
                : file.getFileName().toString();
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException e) {
            settings.problem("003", file.toString(), "cannot be read: " + FileTrouble.of(e));
            return;
        }
        String ending = Typed.word(name);
        try {
            if (ending.endsWith(".yaml") || ending.endsWith(".yml")) {
                YamlSource.read(name, Typed.decode(bytes, StandardCharsets.UTF_8), settings);
            } else if (ending.endsWith(".properties")) {
                PropertiesSource.read(name, Typed.decode(bytes, StandardCharsets.ISO_8859_1), settings);
            } else {
                settings.problem("003", name, "must end in .yaml, .yml or .properties");
            }
        } catch (IllegalArgumentException e) {
            settings.problem("003", name, "cannot be read: " + e.getMessage());
        }
    }

    /// @param keys the keys whose variables are read
    static void readEnvironment(Map<String, String> environment, Settings settings, ConfigKey... keys) {
        readEnvironment(
                environment, settings, Stream.of(keys).map(ConfigKey::declared).toList());
    }

    static void readEnvironment(Map<String, String> environment, Settings settings, List<DeclaredKey> keys) {
        settings.useVariables(environment);
        for (DeclaredKey key : keys) {
            String value = Typed.clean(environment.getOrDefault(key.variable(), ""));
            if (!value.isEmpty()) {
                settings.put(key.text(), List.of(value), "environment variable " + key.variable());
            }
        }
    }
}
