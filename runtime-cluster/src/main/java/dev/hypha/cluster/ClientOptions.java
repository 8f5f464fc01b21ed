package dev.hypha.cluster;

import dev.hypha.spi.Catalogue;
import dev.hypha.spi.internal.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options with which a command connects to a running cluster, which picocli fills in.
public final class ClientOptions {
    @Option(
            names = "--peer",
            paramLabel = "ENDPOINT",
            description = "A node of the cluster, as tcp://127.0.0.1:7101; repeat for more (default: those of the"
                    + " environment variable HYPHA_PEERS, with commas between them).")
    private List<String> peers = List.of();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "The cluster's name (default: that of the environment variable HYPHA_CLUSTER, the"
                    + " certificate's, or " + ClusterRuntimeBuilder.DEFAULT_CLUSTER + ").")
    private @Nullable String cluster;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "A folder of 'hypha ca issue' or 'hypha cert join', instead of the files below (default:"
                    + " that of the environment variable HYPHA_SECURITY_DIRECTORY).")
    private @Nullable Path directory;

    @Mixin
    private SecurityFlags security = new SecurityFlags();

    @Option(names = "--insecure", description = "Allow plaintext beyond loopback.")
    private boolean insecure;

    @Option(
            names = "--connect-timeout",
            paramLabel = "DURATION",
            description = "How long to look for a node (default: ${DEFAULT-VALUE}).",
            defaultValue = "10s")
    private String connectTimeout = "10s";

    private final Map<String, String> environment;

    /// Options that are not filled in yet, for the environment of this process.
    public ClientOptions() {
        this(System.getenv());
    }

    /// Options that are not filled in yet.
    ///
    /// @param environment variables by name, which replace options that are not given
    public ClientOptions(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /// Returns a warning for each environment variable that starts with `HYPHA_` and is not a setting.
    ///
    /// @return the warnings, sorted by name
    public List<String> unknownVariables() {
        return UnknownVariables.in(environment, ConfigReader.read(new Settings()));
    }

    /// Connects as a client.
    ///
    /// @param functions the functions that it can call, in addition to those for operators
    /// @return the client
    /// @throws IllegalArgumentException if an option is missing or invalid
    /// @throws IllegalStateException if no node can be reached
    public ClusterRuntime connect(Catalogue... functions) {
        return builder(functions).start();
    }

    /// Connects like [#connect], for a command that makes only a few calls. It starts sooner, and encodes slower.
    ///
    /// @param functions the functions that it can call, in addition to those for operators
    /// @return the client
    public ClusterRuntime connectBriefly(Catalogue... functions) {
        return builder(functions).forFewCalls().start();
    }

    /// Whether a flag or a variable names a node to connect to.
    ///
    /// @return false if connecting would be refused for lack of one
    public boolean hasPeers() {
        return settings().get(ConfigKey.PEERS) != null;
    }

    private ClusterRuntimeBuilder builder(Catalogue... functions) {
        Settings settings = settings();
        if (settings.get(ConfigKey.PEERS) == null) {
            throw new IllegalArgumentException("Missing required option: '--peer=ENDPOINT'; or set HYPHA_PEERS");
        }
        List<Catalogue> known = new ArrayList<>(List.of(functions));
        known.add(new OperationsCatalogue());
        ClusterRuntimeBuilder builder = ClusterRuntime.builder()
                .client()
                .replicaIfTaken()
                .connectTimeout(duration(connectTimeout))
                .functions(known.toArray(Catalogue[]::new));
        ClusterConfig config = ConfigReader.read(settings);
        config.tls().ifPresent(tls -> builder.security(tls.open()));
        if (settings.get(ConfigKey.CLUSTER) != null) {
            builder.cluster(config.identity().cluster());
        }
        builder.peers(config.network().peers());
        return insecure ? builder.insecure() : builder;
    }

    private Settings settings() {
        Settings settings = new Settings();
        ClusterConfig.readEnvironment(environment, settings, ConfigKey.PEERS, ConfigKey.CLUSTER);
        if (!peers.isEmpty()) {
            settings.put(ConfigKey.PEERS.text(), Typed.clean(peers), "--peer");
        }
        if (cluster != null) {
            settings.put(ConfigKey.CLUSTER.text(), List.of(Typed.clean(cluster)), "--cluster");
        }
        security.addTo(settings);
        if (directory != null) {
            settings.put(ConfigKey.SECURITY_DIRECTORY.text(), List.of(directory.toString()), "--directory");
        } else if (!insecure && settings.get(ConfigKey.CERTIFICATE) == null) {
            ClusterConfig.readEnvironment(environment, settings, ConfigKey.SECURITY_DIRECTORY);
        }
        return settings;
    }

    /// Reads a duration from the command line.
    ///
    /// @param text such as `500ms`, `30s` or `2m`
    /// @return the duration
    /// @throws IllegalArgumentException if it is not a duration
    public static Duration duration(String text) {
        try {
            return Durations.parse(text);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("'" + text + "' is not a duration such as 500ms, 30s or 2m", e);
        }
    }
}
