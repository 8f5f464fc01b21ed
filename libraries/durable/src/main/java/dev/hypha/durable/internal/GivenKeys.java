package dev.hypha.durable.internal;

import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.Section;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks keys that a program gives, by the rules for those of a configuration.
public final class GivenKeys implements Section {
    private final Map<String, String> given;
    private final Map<String, String> values = new HashMap<>();

    private GivenKeys(Map<String, String> given) {
        this.given = given;
    }

    /// Returns the given keys, without the defaults.
    public static Map<String, String> check(Map<String, String> keys) {
        DurableLibrary library = new DurableLibrary();
        List<String> known = library.keys().stream().map(DeclaredKey::text).toList();
        for (String key : keys.keySet()) {
            if (!known.contains(key)) {
                throw ConfiguredStore.wrong("'" + key + "' is no key of durable calls; there are " + known);
            }
        }
        if (!keys.containsKey(DurableLibrary.PATH.text()) && !keys.containsKey(DurableLibrary.URL.text())) {
            throw ConfiguredStore.wrong("the keys name no store; give durable.path or durable.url");
        }
        GivenKeys section = new GivenKeys(keys);
        library.keys().forEach(section::read);
        Map<String, String> checked = library.check(section);
        checked.keySet().retainAll(keys.keySet());
        return checked;
    }

    private void read(DeclaredKey key) {
        String text = typed(key.text()).orElse(key.defaultText());
        if (text.isEmpty() && !given.containsKey(key.text())) {
            return;
        } else if (key.kind() == DeclaredKey.Kind.FLAG && !text.matches("(?i)true|false")) {
            refuseValue(key, "true or false");
        }
        try {
            switch (key.kind()) {
                case NUMBER ->
                    values.put(key.text(), Long.valueOf(text.replace("_", "")).toString());
                case SIZE -> values.put(key.text(), Long.toString(MemorySizes.parseBytes(text)));
                case DURATION -> values.put(key.text(), Durations.parse(text).toString());
                default -> typed(key.text()).ifPresent(value -> values.put(key.text(), value));
            }
        } catch (IllegalArgumentException e) {
            refuseValue(
                    key,
                    switch (key.kind()) {
                        case NUMBER -> "a whole number";
                        case SIZE -> "a size such as 500MB";
                        default -> "a duration such as 5s or 7d";
                    });
        }
    }

    @Override
    public Map<String, String> values() {
        return new HashMap<>(values);
    }

    @Override
    public Optional<String> typed(String key) {
        return Optional.ofNullable(given.get(key)).map(String::strip);
    }

    @Override
    public void refuseValue(DeclaredKey key, String allowed) {
        refuse(key, "must be " + allowed + ", was '" + typed(key.text()).orElse("") + "'");
    }

    @Override
    public void refuse(DeclaredKey key, String why) {
        throw ConfiguredStore.wrong(key.text() + " " + why);
    }
}
