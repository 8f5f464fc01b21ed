package dev.hypha.spring.internal;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ConfigValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.ConfigurableEnvironment;

/// Hands Spring's properties to Hypha's own reader. Spring decides on spelling, precedence and placeholders; Hypha
/// decides what a value means, so that it means the same as in `hypha.yaml`.
final class PropertyReader {
    /// YAML 1.1, which Spring reads, turns an unquoted `off` into `false`.
    private static final Set<String> MAY_BE_OFF = Set.of("fencing", "otel", "metrics.listen");
    /// Keys that show that the user expects a cluster.
    private static final Pattern OF_A_CLUSTER =
            Pattern.compile("client|replica|listen|advertise|peers|discovery|cluster-size|security\\..*");

    private final ConfigurableEnvironment environment;
    private final List<ConfigurationPropertySource> sources = new ArrayList<>();
    private final ConfigValues values = new ConfigValues();
    private final Set<String> given = new HashSet<>();

    PropertyReader(ConfigurableEnvironment environment) {
        this.environment = environment;
        ConfigurationPropertySources.get(environment).forEach(sources::add);
    }

    ClusterConfig read() {
        Map<String, ConfigValues.Shape> keys = ConfigValues.keys();
        keys.remove("close-on-shutdown"); // its hook would drain the node while the web server still needs it
        keys.forEach((key, shape) -> {
            switch (shape) {
                case SINGLE -> first(PropertyNames.of(key)).ifPresent(property -> put(key, property));
                case LIST -> readList(key);
                case MAP -> sources.reversed().forEach(source -> readMap(key, source));
            }
        });
        if (!given.contains("mode") && given.stream().noneMatch(OF_A_CLUSTER.asMatchPredicate())) {
            values.localByDefault();
        }
        if (!given.contains("application-version")) {
            first(ConfigurationPropertyName.of("spring.application.version"))
                    .ifPresent(property -> put("application-version", property));
        }
        reportUnknown();
        return values.read(PropertyNames.otherVariables(environment.getSystemEnvironment()));
    }

    private void readList(String key) {
        ConfigurationPropertyName name = PropertyNames.of(key);
        Binder.get(environment)
                .bind(name, Bindable.listOf(String.class))
                .ifBound(list -> put(key, String.join(",", list), "'" + name + "'"));
    }

    /// Spring's binder cannot mix `labels.zone=eu-1` with the form of variables, `labels=zone=eu-1`.
    private void readMap(String key, ConfigurationPropertySource source) {
        ConfigurationPropertyName name = PropertyNames.of(key);
        Optional.ofNullable(source.getConfigurationProperty(name)).ifPresent(property -> put(key, property));
        below(name, source).forEach(entry -> {
            boolean listed = entry.getName().isNumericIndex(name.getNumberOfElements());
            put(
                    listed && text(entry).contains("=") ? key : key + "." + PropertyNames.after(name, entry.getName()),
                    entry);
        });
    }

    /// Skips variables and system properties as Boot does, because other programs set them too.
    private void reportUnknown() {
        sources.stream()
                .filter(new UnboundElementsSourceFilter()::apply)
                .flatMap(source -> below(PropertyNames.ROOT, source))
                .filter(property -> !PropertyNames.isKnown(property.getName()))
                .forEach(property -> put(PropertyNames.after(PropertyNames.ROOT, property.getName()), property));
    }

    private Optional<ConfigurationProperty> first(ConfigurationPropertyName name) {
        return sources.stream()
                .flatMap(source -> Stream.ofNullable(source.getConfigurationProperty(name)))
                .findFirst();
    }

    private static Stream<ConfigurationProperty> below(
            ConfigurationPropertyName parent, ConfigurationPropertySource source) {
        return source instanceof IterableConfigurationPropertySource names
                ? names.stream()
                        .filter(parent::isAncestorOf)
                        .flatMap(name -> Stream.ofNullable(source.getConfigurationProperty(name)))
                : Stream.empty();
    }

    private String text(ConfigurationProperty property) {
        return environment.resolvePlaceholders(property.getValue().toString());
    }

    private void put(String key, ConfigurationProperty property) {
        put(key, text(property), "'" + property.getName() + "' (" + property.getOrigin() + ")");
    }

    /// An empty value counts as not set, so that a profile can take a value back.
    private void put(String key, String text, String place) {
        if (!text.isBlank()) {
            given.add(key);
            values.put(key, MAY_BE_OFF.contains(key) && text.equals("false") ? "off" : text, place);
        }
    }
}
