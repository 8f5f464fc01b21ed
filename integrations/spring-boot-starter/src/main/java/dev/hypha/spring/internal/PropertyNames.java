package dev.hypha.spring.internal;

import dev.hypha.cluster.ConfigValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/// The names that Hypha's keys have in Spring.
final class PropertyNames {
    static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("hypha");

    private static final List<String> OF_THE_STARTER = List.of(
            "enabled", "fail-fast", "ready-timeout", "use-data-source", "join-transactions", "test.nodes", "test.seed");
    private static final Map<String, ConfigValues.Shape> KEYS = ConfigValues.keys();

    static {
        OF_THE_STARTER.forEach(key -> KEYS.put(key, ConfigValues.Shape.SINGLE));
    }

    private PropertyNames() {}

    static ConfigurationPropertyName of(String key) {
        return ROOT.append(key);
    }

    static boolean isKnown(ConfigurationPropertyName name) {
        return KEYS.entrySet().stream().anyMatch(key -> {
            ConfigurationPropertyName known = of(key.getKey());
            return known.equals(name)
                    || switch (key.getValue()) {
                        case SINGLE -> false;
                        case LIST -> known.isParentOf(name) && name.isNumericIndex(known.getNumberOfElements());
                        case MAP -> known.isAncestorOf(name);
                    };
        });
    }

    /// The rest of a name, in the user's spelling.
    static String after(ConfigurationPropertyName parent, ConfigurationPropertyName name) {
        List<String> elements = new ArrayList<>();
        for (int i = parent.getNumberOfElements(); i < name.getNumberOfElements(); i++) {
            elements.add(name.getElement(i, ConfigurationPropertyName.Form.ORIGINAL));
        }
        return String.join(".", elements);
    }

    /// Leaves out the variables that only Spring understands, such as `HYPHA_PEERS_0`.
    static Map<String, String> otherVariables(Map<String, Object> variables) {
        Map<String, String> others = new HashMap<>();
        variables.forEach((name, value) -> {
            if (name.regionMatches(true, 0, "HYPHA_", 0, "HYPHA_".length())
                    && OF_THE_STARTER.stream().noneMatch(key -> name.equalsIgnoreCase("HYPHA_" + key.replace('-', '_')))
                    && !isKnown(ConfigurationPropertyName.adapt(
                            name.toLowerCase(Locale.ROOT).replaceFirst("_(\\d+)_?$", "[$1]"), '_'))) {
                others.put(name, value.toString());
            }
        });
        return others;
    }
}
