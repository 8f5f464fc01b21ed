package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.Taint;
import dev.hypha.checkpoint.internal.StorePaths;
import dev.hypha.cluster.ClusterConfig.Authorization;
import dev.hypha.cluster.ClusterConfig.Checkpoints;
import dev.hypha.cluster.ClusterConfig.Fencing;
import dev.hypha.cluster.ClusterConfig.Identity;
import dev.hypha.cluster.ClusterConfig.Local;
import dev.hypha.cluster.ClusterConfig.Mode;
import dev.hypha.cluster.ClusterConfig.Network;
import dev.hypha.cluster.ClusterConfig.Observing;
import dev.hypha.cluster.Settings.Setting;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.internal.bridge.CoordinationPlaces;
import dev.hypha.discovery.DiscoverySpec;
import dev.hypha.discovery.DiscoverySpecException;
import dev.hypha.local.LocalTransport;
import dev.hypha.security.policy.PolicyAuthorizer;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.Durations;
import dev.hypha.transport.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts texts to values, and collects the problems of those that are invalid.
final class ConfigReader {
    private static final int LOCAL_NODES_MAX = 1_000;
    private static final int CLUSTER_SIZE_MAX = 100_000;
    private static final String ENDPOINTS = "tcp://host:port or unix:/path";
    private static final Pattern NEXT_WAY =
            Pattern.compile(",(?=[\\s\"']*(static|dns|dns\\+srv|mdns|consul|file):)", Pattern.CASE_INSENSITIVE);

    private final Settings settings;

    ConfigReader(Settings settings) {
        this.settings = settings;
    }

    /// @throws ConfigException with every problem of the settings
    static ClusterConfig read(Settings settings) {
        ClusterConfig config = new ConfigReader(settings).read();
        settings.check();
        return config;
    }

    /// Returns the default for an invalid value, and notes the problem.
    private ClusterConfig read() {
        return new ClusterConfig(
                oneOf(ConfigKey.MODE, Mode.class),
                identity(),
                network(),
                authorization(),
                new Fencing(
                        oneOf(ConfigKey.FENCING, FencingPolicy.class),
                        number(ConfigKey.CLUSTER_SIZE, 0, CLUSTER_SIZE_MAX)),
                options(),
                checkpoints(),
                observing(),
                new Local(
                        number(ConfigKey.LOCAL_NODES, 1, LOCAL_NODES_MAX),
                        oneOf(ConfigKey.LOCAL_TRANSPORT, LocalTransport.class)),
                TlsReader.read(settings, this),
                oneOf(ConfigKey.LOG_FORMAT, LogFormat.class));
    }

    private Identity identity() {
        return new Identity(
                value(ConfigKey.CLUSTER, "a name", text -> text),
                optional(ConfigKey.NODE, "1 to 128 of the characters a-z A-Z 0-9 . _ -", NodeId::new),
                flag(ConfigKey.CLIENT),
                labels(),
                list(
                        ConfigKey.TAINTS,
                        "key=value:NoSchedule, key:PreferNoSchedule or key:NoExecute",
                        ConfigReader::taint),
                resources());
    }

    private Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        settings.named(ConfigKey.LABELS.declared()).forEach((name, setting) -> labels.put(name, setting.single()));
        return labels;
    }

    private Map<String, Long> resources() {
        Map<String, Long> resources = new LinkedHashMap<>();
        settings.named(ConfigKey.RESOURCES.declared()).forEach((name, setting) -> {
            boolean isMemory = NeedResources.isMemory(name);
            try {
                String text = setting.single().replace("_", "");
                long amount = isMemory ? MemorySizes.parseBytes(text) : Long.parseLong(text);
                if (amount >= 0) {
                    resources.put(name, amount);
                    return;
                }
            } catch (IllegalArgumentException e) {
                // the check below reports the problem
            }
            settings.problem(
                    "002",
                    setting.place(),
                    "must give " + name + (isMemory ? " as a size such as 2GB" : " as a whole number of at least 0")
                            + ", was '" + setting.single() + "'");
        });
        return resources;
    }

    private Network network() {
        return new Network(
                optional(ConfigKey.LISTEN, ENDPOINTS, ConfigReader::endpoint),
                optional(ConfigKey.ADVERTISE, ENDPOINTS, ConfigReader::endpoint),
                list(ConfigKey.PEERS, ENDPOINTS, ConfigReader::endpoint),
                discovery(),
                flag(ConfigKey.INSECURE),
                duration(ConfigKey.CONNECT_TIMEOUT, Duration.ofMillis(1)));
    }

    /// Accepts a slash at the end, which copied addresses may have, and any letter case before the colon.
    static Endpoint endpoint(String text) {
        String scheme = lowerCaseScheme(text);
        return Endpoint.parse(
                scheme.startsWith("tcp:") && scheme.endsWith("/") ? scheme.substring(0, scheme.length() - 1) : scheme);
    }

    private static String lowerCaseScheme(String text) {
        int colon = text.indexOf(':');
        return Typed.word(text.substring(0, colon + 1)) + text.substring(colon + 1);
    }

    /// Splits the ways of discovery. A way may contain commas; a comma ends it only if the name of another way
    /// follows.
    private List<DiscoverySpec> discovery() {
        @Nullable Setting setting = settings.get(ConfigKey.DISCOVERY);
        return setting == null
                ? List.of()
                : setting.values().stream()
                        .flatMap(NEXT_WAY::splitAsStream)
                        .map(way -> way.replaceAll("^[\\s,]+|[\\s,]+$", ""))
                        .map(Typed::clean)
                        .filter(way -> !way.isEmpty())
                        .flatMap(way ->
                                parse(setting, way, DiscoverySpec.FORMS, it -> DiscoverySpec.parse(lowerCaseScheme(it)))
                                        .stream())
                        .toList();
    }

    private Authorization authorization() {
        @Nullable Setting mode = settings.get(ConfigKey.SECURITY_POLICY_MODE);
        if (mode != null && settings.get(ConfigKey.SECURITY_POLICY) == null) {
            settings.problem("004", mode.place(), "needs a policy; add security.policy");
        }
        return new Authorization(
                optional(ConfigKey.SECURITY_POLICY, "the path of a file", settings::path),
                oneOf(ConfigKey.SECURITY_POLICY_MODE, PolicyAuthorizer.Mode.class));
    }

    private NodeOptions options() {
        return NodeOptions.DEFAULT
                .withConcurrency(number(ConfigKey.CONCURRENCY, 1, Integer.MAX_VALUE))
                .withQueueLength(number(ConfigKey.QUEUE_LENGTH, 0, Integer.MAX_VALUE))
                .withCancelGrace(duration(ConfigKey.CANCEL_GRACE, Duration.ZERO))
                .withPlacementTimeout(duration(ConfigKey.PLACEMENT_TIMEOUT, Duration.ZERO))
                .withDrainTimeout(duration(ConfigKey.DRAIN_TIMEOUT, Duration.ZERO));
    }

    private Observing observing() {
        Map<String, String> said = new LinkedHashMap<>();
        optional(ConfigKey.METRICS_LISTEN, "off, or an address such as 127.0.0.1:9464", ConfigReader::metricsAddress)
                .ifPresent(text -> said.put(ConfigKey.METRICS_LISTEN.text(), text));
        optional(ConfigKey.OTEL, "one of global, sdk, off", ConfigReader::openTelemetry)
                .ifPresent(text -> said.put(ConfigKey.OTEL.text(), text));
        for (ConfigKey key : List.of(ConfigKey.CLOSE_ON_SHUTDOWN, ConfigKey.REPLICA, ConfigKey.NODE_SETUPS)) {
            if (flag(key)) {
                said.put(key.text(), "true");
            }
        }
        if (!flag(ConfigKey.SLOW_START)) {
            said.put(ConfigKey.SLOW_START.text(), "false");
        }
        value(ConfigKey.EXIT_WHEN_STUCK_FOR, "never, or a duration such as 30s or 2m", ConfigReader::durationOrNever)
                .ifPresent(time -> said.put(ConfigKey.EXIT_WHEN_STUCK_FOR.text(), time.toString()));
        Map.of(ConfigKey.RECONNECT_GRACE, Duration.ZERO, ConfigKey.DEAD_AFTER, Duration.ofSeconds(1))
                .forEach((key, min) -> optional(key, "a duration", text -> text)
                        .ifPresent(_ -> said.put(key.text(), duration(key, min).toString())));
        optional(ConfigKey.APPLICATION_VERSION, "a text", text -> text)
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> said.put(ConfigKey.APPLICATION_VERSION.text(), text));
        settings.named(ConfigKey.SETTINGS.declared())
                .forEach((name, setting) -> said.put(Observing.SETTINGS + name, setting.single()));
        List<String> contextKeys = list(ConfigKey.LOG_CONTEXT_KEYS, "keys of the MDC, such as requestId", key -> key);
        if (!contextKeys.isEmpty()) {
            said.put(ConfigKey.LOG_CONTEXT_KEYS.text(), String.join(",", contextKeys));
        }
        List<String> members =
                list(ConfigKey.QUORUM_MEMBERS, "names of nodes, not addresses", name -> new NodeId(name).name());
        if (!members.isEmpty()) {
            said.put(ConfigKey.QUORUM_MEMBERS.text(), String.join(",", members));
        }
        said.putAll(CoordinationReader.read(settings));
        if (settings.isLocalByDefault && CoordinationPlaces.isReplicated(said)) {
            said.put(CoordinationPlaces.WITHOUT_NETWORK, value(ConfigKey.CLUSTER, "a name", text -> text));
        }
        said.putAll(SectionReader.readAll(settings));
        return new Observing(said);
    }

    private static Optional<Duration> durationOrNever(String text) {
        if (Typed.word(text).equals("never")) {
            return Optional.empty();
        }
        Duration time = Durations.parse(text);
        if (time.isNegative()) {
            throw new IllegalArgumentException("negative");
        }
        return Optional.of(time);
    }

    private static String metricsAddress(String text) {
        if (!text.matches("(?i)off|.+:[0-9]{1,5}")) {
            throw new IllegalArgumentException("not an address");
        }
        return Typed.word(text);
    }

    private static String openTelemetry(String text) {
        String word = Typed.word(text);
        if (!List.of("global", "sdk", "off").contains(word)) {
            throw new IllegalArgumentException("not one of them");
        }
        return word;
    }

    /// Reads the options of the checkpoint store. The store checks the values itself, because it may be one that is
    /// not known here.
    private Checkpoints checkpoints() {
        Optional<String> store = optional(
                ConfigKey.CHECKPOINT_STORE,
                "memory, file, rocksdb, redis, jdbc or the name of another store on the class path",
                ConfigReader::storeName);
        Map<String, String> options = new LinkedHashMap<>();
        for (ConfigKey key : ConfigKey.values()) {
            @Nullable Setting setting = settings.get(key);
            if (setting != null && key.checkpointOption().isPresent()) {
                if (settings.get(ConfigKey.CHECKPOINT_STORE) == null) {
                    settings.problem("004", setting.place(), "needs checkpoint.store, which is not set");
                }
                String option = key.checkpointOption().orElseThrow();
                if (StorePaths.isPath(store.orElse(""), option)) {
                    optional(key, "a path", settings::path).ifPresent(path -> options.put(option, path.toString()));
                } else {
                    options.put(option, setting.single().strip());
                }
            }
        }
        return new Checkpoints(store, options);
    }

    private static String storeName(String typed) {
        String text = Typed.word(typed);
        if (!text.chars().allMatch(c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-')) {
            throw new IllegalArgumentException("not a name");
        }
        return text;
    }

    // ---- one kind of value each

    boolean flag(ConfigKey key) {
        return value(key, "true or false", ConfigReader::truth);
    }

    static boolean truth(String text) {
        return switch (Typed.word(text)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("not a truth value");
        };
    }

    private <E extends Enum<E>> E oneOf(ConfigKey key, Class<E> type) {
        List<String> names = new ArrayList<>();
        for (E each : type.getEnumConstants()) {
            names.add(each.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        return value(key, "one of " + String.join(", ", names), text -> {
            int index = names.indexOf(Typed.word(text).replace('_', '-'));
            if (index < 0) {
                throw new IllegalArgumentException("not one of them");
            }
            return type.getEnumConstants()[index];
        });
    }

    int number(ConfigKey key, int min, int max) {
        return value(key, "a whole number from " + min + " to " + max, text -> {
            int number = Integer.parseInt(text.replace("_", ""));
            if (number < min || number > max) {
                throw new IllegalArgumentException("out of range");
            }
            return number;
        });
    }

    long size(ConfigKey key, long min, long max) {
        return value(key, "a size such as 16MB, from " + min + " to " + max + " bytes", text -> {
            long bytes = MemorySizes.parseBytes(text);
            if (bytes < min || bytes > max) {
                throw new IllegalArgumentException("out of range");
            }
            return bytes;
        });
    }

    Duration duration(ConfigKey key, Duration min) {
        return value(key, "a duration such as 500ms, 5s, 2m or PT5S, at least " + Durations.text(min), text -> {
            Duration duration = Durations.parse(text);
            if (duration.compareTo(min) < 0) {
                throw new IllegalArgumentException("too short");
            }
            return duration;
        });
    }

    static Taint taint(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("the effect is missing");
        }
        Taint.Effect effect = switch (Typed.word(text.substring(colon + 1)).strip()) {
            case "noschedule" -> Taint.Effect.NO_SCHEDULE;
            case "prefernoschedule" -> Taint.Effect.PREFER_NO_SCHEDULE;
            case "noexecute" -> Taint.Effect.NO_EXECUTE;
            default -> throw new IllegalArgumentException("an unknown effect");
        };
        String key = text.substring(0, colon);
        int equals = key.indexOf('=');
        return equals < 0
                ? new Taint(key, "", effect)
                : new Taint(key.substring(0, equals), key.substring(equals + 1), effect);
    }

    // ---- texts to values

    private <T> T value(ConfigKey key, String allowed, Function<String, T> parser) {
        return optional(key, allowed, parser).orElseGet(() -> parser.apply(key.defaultText()));
    }

    <T> Optional<T> optional(ConfigKey key, String allowed, Function<String, T> parser) {
        @Nullable Setting setting = settings.get(key);
        return setting == null
                ? Optional.empty()
                : parse(setting, setting.single().strip(), allowed, parser);
    }

    <T> List<T> list(ConfigKey key, String allowed, Function<String, T> parser) {
        @Nullable Setting setting = settings.get(key);
        return setting == null
                ? List.of()
                : Settings.split(setting.values()).stream()
                        .flatMap(text -> parse(setting, text, allowed, parser).stream())
                        .toList();
    }

    <T> Optional<T> parse(Setting setting, String text, String allowed, Function<String, T> parser) {
        try {
            return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException e) {
            settings.problem("002", setting.place(), "must be " + allowed + ", was '" + text + "'" + reason(e));
            return Optional.empty();
        }
    }

    /// Returns what is wrong with a value whose beginning is valid.
    private static String reason(IllegalArgumentException e) {
        if (e instanceof DiscoverySpecException spec) {
            return spec.namesWay() ? ": " + spec.getMessage() : "";
        }
        return e.getCause() instanceof IllegalArgumentException cause ? ": " + cause.getMessage() : "";
    }
}
