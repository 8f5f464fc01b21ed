package dev.hypha.discovery;

import dev.hypha.spi.internal.Durations;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The options of a [DiscoverySpec]: `key=value&key=value`. Each option is read once. Options that are not read
/// are refused.
final class SpecOptions {
    private static final Duration LONGEST = Duration.ofHours(999_999_999);

    private final Map<String, String> options = new TreeMap<>();

    private SpecOptions() {}

    static SpecOptions parse(String query) {
        SpecOptions parsed = new SpecOptions();
        for (String part : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            int equals = part.indexOf('=');
            if (equals < 1 || equals == part.length() - 1) {
                throw new IllegalArgumentException("'" + part + "' is not key=value");
            }
            String key = part.substring(0, equals);
            String value = URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8);
            if (parsed.options.put(key, value) != null) {
                throw new IllegalArgumentException("'" + key + "' is there twice");
            }
        }
        return parsed;
    }

    Optional<String> take(String key) {
        return Optional.ofNullable(options.remove(key));
    }

    Duration duration(String key, String otherwise) {
        String text = take(key).orElse(otherwise);
        String problem = key + "=" + text + " is not a duration such as 500ms, 5s, 2m or 1h";
        Duration duration;
        try {
            duration = Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem, e);
        }
        if (duration.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(problem);
        }
        return duration.truncatedTo(ChronoUnit.MILLIS); // resolvers and timers count in milliseconds
    }

    static int number(String what, String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the " + what + " must be a number, was '" + text + "'", e);
        }
    }

    void refuseRest() {
        if (!options.isEmpty()) {
            throw new IllegalArgumentException("'" + options.keySet().iterator().next() + "' is no option of it");
        }
    }
}
