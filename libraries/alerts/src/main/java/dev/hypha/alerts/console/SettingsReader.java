package dev.hypha.alerts.console;

import dev.hypha.alerts.internal.send.Receiver;
import dev.hypha.alerts.internal.send.ReceiverAccess;
import dev.hypha.alerts.internal.watch.Metric;
import dev.hypha.alerts.internal.watch.Rules;
import dev.hypha.alerts.internal.watch.Threshold;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.checkpoint.spi.CheckpointStoreProvider;
import dev.hypha.console.spi.Finding;
import dev.hypha.spi.internal.Loopback;
import dev.hypha.text.Options;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/// Reads the values of a file of [AlertSettings], and notes each mistake.
final class SettingsReader {
    private static final Set<String> NEVER = Set.of("never", "off", "no", "false");
    private static final Pattern NUMBER = Pattern.compile("(\\d{1,15}(?:\\.\\d+)?|\\.\\d+)\\s*(%?)");

    private final Path folder;
    private final Consumer<String> problems;

    SettingsReader(Path folder, Consumer<String> problems) {
        this.folder = folder;
        this.problems = problems;
    }

    AlertSettings read(Map<String, Object> values) {
        Options file = new Options("", values, problems);
        Duration period = file.duration("period", Rules.DEFAULT.period());
        if (period.compareTo(Duration.ofMillis(100)) < 0 || period.compareTo(Duration.ofMinutes(1)) > 0) {
            file.problem("period", "must be from 100ms to 1m, was '" + file.text("period", "") + "'");
        }
        Options notify = new Options("notify", file.map("notify"), problems);
        Rules rules = new Rules(period, findings(notify), learned(notify), thresholds(file));
        notify.refuseUnknown();
        AlertSettings settings = new AlertSettings(
                rules,
                each(file, "receivers", this::receiver),
                optional(file, "console-url").flatMap(it -> url(file, "console-url", it)),
                store(file));
        file.refuseUnknown();
        return settings;
    }

    private static Map<String, Duration> findings(Options notify) {
        Map<String, Duration> findings = new HashMap<>(Rules.DEFAULT.findings());
        Stream.concat(Rules.DEFAULT.findings().keySet().stream(), Rules.QUIET.stream())
                .forEach(rule -> optional(notify, rule).ifPresent(text -> {
                    if (NEVER.contains(Options.bare(text))) {
                        findings.remove(rule);
                    } else {
                        findings.put(rule, durationOrZero(notify, rule, Duration.ZERO));
                    }
                }));
        return Map.copyOf(findings);
    }

    private static Set<Metric> learned(Options notify) {
        return Stream.of(Metric.values())
                .filter(it -> !NEVER.contains(Options.bare(notify.text(it.rule(), ""))) && notify.flag(it.rule(), true))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Duration durationOrZero(Options options, String key, Duration otherwise) {
        return options.text(key, "").matches("0+ ?(ms|s|m|h)?") ? Duration.ZERO : options.duration(key, otherwise);
    }

    private List<Threshold> thresholds(Options file) {
        List<Threshold> all = each(file, "thresholds", SettingsReader::threshold);
        Set<String> names = new HashSet<>();
        all.stream()
                .filter(it -> !names.add(it.name()))
                .forEach(it -> file.problem("thresholds", "have the name '" + it.name() + "' twice"));
        return all;
    }

    private static Optional<Threshold> threshold(Options options) {
        String name = options.text("name");
        Optional<Metric> metric = choice(options, "metric", options.text("metric"), Metric.values());
        Optional<String> node = optional(options, "node");
        Optional<String> function = optional(options, "function");
        Optional<String> above = optional(options, "above");
        Optional<String> below = optional(options, "below");
        Duration least = durationOrZero(options, "for", Duration.ofMinutes(1));
        Finding.Severity severity = severity(options, Finding.Severity.SLOW);
        if (above.isPresent() == below.isPresent()) {
            options.problem("above", "or below must be set, and only one of them");
            return Optional.empty();
        }
        return metric.map(it -> {
            if ((node.isPresent() && !it.hasNode()) || (function.isPresent() && !it.hasFunction())) {
                options.problem(
                        it.hasNode() ? "function" : "node",
                        "cannot be set, because " + it.rule() + " is measured for each "
                                + (it.hasNode() ? "node" : "function"));
            }
            double limit = limit(options, above.isPresent() ? "above" : "below", it);
            return new Threshold(name, it, node, function, limit, above.isPresent(), least, severity);
        });
    }

    private static double limit(Options options, String key, Metric metric) {
        if (metric == Metric.DURATION) {
            return (double) options.duration(key, Duration.ZERO).toNanos() / 1e9;
        }
        boolean isShare = metric == Metric.FAILURES || metric == Metric.HEAP || metric == Metric.PROCESSOR;
        Matcher number = NUMBER.matcher(options.text(key));
        if (number.matches() && (isShare || number.group(2).isEmpty())) {
            double limit =
                    Double.parseDouble(number.group(1)) / (number.group(2).isEmpty() ? 1 : 100);
            if (!isShare || limit <= 1) {
                return limit;
            }
        }
        options.problem(
                key,
                "must be " + (isShare ? "a share such as 5% or 0.05" : "a number such as 20") + ", was '"
                        + options.text(key) + "'");
        return 0;
    }

    private Optional<Receiver> receiver(Options options) {
        List<String> keys = Stream.of("webhook", "chat", "alertmanager")
                .filter(each -> optional(options, each).isPresent())
                .toList();
        ReceiverAccess access = access(options);
        Finding.Severity least = severity(options, Finding.Severity.UNUSUAL);
        boolean insecure = options.flag("insecure", false);

        if (keys.size() != 1) {
            options.problem("webhook", "or chat or alertmanager must be set, and only one of them");
            return Optional.empty();
        }
        String key = keys.getFirst();
        return url(options, key, options.text(key)).map(url -> {
            if (!insecure && !url.getScheme().equalsIgnoreCase("https") && !Loopback.isHost(url.getHost())) {
                options.problem(
                        key, "would reach " + url.getHost() + " unencrypted; use https, or add 'insecure: true'");
            }
            return new Receiver(Receiver.Kind.valueOf(key.toUpperCase(Locale.ROOT)), url, access, least);
        });
    }

    private ReceiverAccess access(Options options) {
        Optional<Path> password = file(options, "password-file");
        Optional<Path> key = file(options, "key-file");
        ReceiverAccess access = new ReceiverAccess(
                file(options, "token-file"),
                optional(options, "username").flatMap(name -> password.map(it -> new ReceiverAccess.Login(name, it))),
                file(options, "trust-file"),
                file(options, "certificate-file")
                        .flatMap(own -> key.map(it -> new ReceiverAccess.ClientCertificate(own, it))));
        requireTogether(options, "username", "password-file");
        requireTogether(options, "certificate-file", "key-file");
        if (access.login().isPresent() && access.tokenFile().isPresent()) {
            options.problem("token-file", "is set beside username; choose one");
        }
        try {
            var _ = access.tls();
        } catch (SSLException e) {
            options.problem("trust-file", "or the client certificate cannot be used: " + e.getMessage());
        }
        return access;
    }

    private static void requireTogether(Options options, String one, String other) {
        if (optional(options, one).isPresent() != optional(options, other).isPresent()) {
            options.problem(one, "and " + other + " must be set together");
        }
    }

    private Optional<Path> file(Options options, String key) {
        Optional<Path> file = optional(options, key).map(folder::resolve);
        if (file.isPresent() && (!Files.isReadable(file.get()) || Files.isDirectory(file.get()))) {
            options.problem(key, "cannot be read: " + file.get());
            return Optional.empty();
        }
        return file;
    }

    /// The text is not quoted, because the address of a webhook is often its password.
    private static Optional<URI> url(Options options, String key, String text) {
        try {
            URI url = new URI(text);
            if (url.getHost() != null
                    && url.getUserInfo() == null
                    && url.getPort() <= 65_535
                    && String.valueOf(url.getScheme()).matches("(?i)https?")) {
                return Optional.of(url);
            } else if (String.valueOf(url.getRawAuthority()).matches("[^@]*_[^@]*")) {
                options.problem(
                        key,
                        "has '_' in its host, which Java's HTTP client refuses; use an alias without it, or the IP address");
                return Optional.empty();
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        options.problem(
                key,
                "must be an address such as https://example.org/path, without blanks, user or password"
                        + (text.contains("@") ? "; a receiver takes these as username and password-file" : ""));
        return Optional.empty();
    }

    private Map<String, String> store(Options file) {
        Map<String, String> store = new HashMap<>();
        file.map("store")
                .forEach((key, value) -> store.put(
                        key,
                        key.equals("path") ? folder.resolve(value.toString()).toString() : value.toString()));
        if (!store.isEmpty()) {
            store.putIfAbsent("type", "file");
            try {
                CheckpointStoreProvider provider = CheckpointStores.provider(store.getOrDefault("type", ""));
                store.keySet().stream()
                        .filter(key ->
                                !key.equals("type") && !provider.options().contains(key))
                        .forEach(key -> file.problem(
                                "store." + key, "is unknown; this store has " + new TreeSet<>(provider.options())));
                provider.requiredOptions().stream()
                        .filter(key -> !store.containsKey(key))
                        .forEach(key -> file.problem("store." + key, "is missing"));
            } catch (CheckpointException e) {
                file.problem("store.type", "is wrong: " + e.getMessage());
            }
        }
        return store;
    }

    private <T> List<T> each(Options file, String key, Function<Options, Optional<T>> reader) {
        List<T> all = new ArrayList<>();
        List<?> elements = file.list(key);
        for (int i = 0; i < elements.size(); i++) {
            String path = key + "[" + i + "]";
            if (elements.get(i) instanceof Map<?, ?> map) {
                Options options = new Options(path, new Options("", Map.of(path, map), problems).map(path), problems);
                reader.apply(options).ifPresent(all::add);
                options.refuseUnknown();
            } else {
                file.problem(path, "must have keys and values");
            }
        }
        return all;
    }

    private static Finding.Severity severity(Options options, Finding.Severity otherwise) {
        return choice(options, "severity", options.text("severity", otherwise.name()), Finding.Severity.values())
                .orElse(otherwise);
    }

    private static <E extends Enum<E>> Optional<E> choice(Options options, String key, String text, E[] all) {
        Optional<E> found =
                Stream.of(all).filter(it -> it.name().equalsIgnoreCase(text)).findFirst();
        if (found.isEmpty() && !text.isEmpty()) {
            options.problem(
                    key, "must be one of " + List.of(all).toString().toLowerCase(Locale.ROOT) + ", was '" + text + "'");
        }
        return found;
    }

    private static Optional<String> optional(Options options, String key) {
        return Optional.of(options.text(key, "")).filter(it -> !it.isEmpty());
    }
}
