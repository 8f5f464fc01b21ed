package dev.hypha.compatibility;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// An entry of `corpus/differences.yaml`: some cases give another result than with some releases.
///
/// @param cases their names; a last `*` stands for any rest
/// @param corrected why the result of those releases was wrong, or
/// @param upgrading the words of the [ReleaseNotes] that describe the difference
/// @param warns if not null, words that the log must have
/// @param today the result now; null if it is the one that the other releases have recorded
record KnownDifference(
        List<String> cases,
        List<String> releases,
        @Nullable String corrected,
        @Nullable String upgrading,
        @Nullable String warns,
        @Nullable String today) {
    KnownDifference {
        if ((corrected == null) == (upgrading == null)
                || Objects.requireNonNullElse(corrected, upgrading).isBlank()) {
            throw new IllegalArgumentException("the entry of " + cases + " needs either 'corrected' or 'upgrading'");
        }
    }

    static List<KnownDifference> parse(String yaml) {
        Object entries = new Load(LoadSettings.builder().build()).loadFromString(yaml);
        return List.of(new ObjectMapper().convertValue(entries, KnownDifference[].class));
    }

    boolean covers(String name, String release) {
        return releases.contains(release) && cases.stream().anyMatch(pattern -> matches(pattern, name));
    }

    static boolean matches(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
