package dev.hypha.compatibility;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.compatibility.SeedInput.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// An entry of `seed-differences.yaml`: some inputs give another result than with a release.
///
/// It allows one result for each input, so that it hides no later change: the two must be equal with its options, or,
/// if it has none, today's result must be that of the other release.
///
/// @param upgrading the words of the [ReleaseNotes] that describe the difference
/// @param traits those that an input must have
/// @param refusal if not empty, the code with which the release must have refused it
/// @param todayWith options of tables or workflows for today's code
/// @param releaseWith those for the release
/// @param example a seed that needs this entry
record AcceptedDifference(
        String release,
        String upgrading,
        Set<Trait> traits,
        String refusal,
        String todayWith,
        String releaseWith,
        Example example) {
    record Example(SeedKind kind, long seed) {}

    AcceptedDifference {
        refusal = Objects.requireNonNullElse(refusal, "");
        todayWith = Objects.requireNonNullElse(todayWith, "");
        releaseWith = Objects.requireNonNullElse(releaseWith, "");
        if (release == null
                || upgrading == null
                || upgrading.isBlank()
                || traits == null
                || traits.isEmpty()
                || example == null) {
            throw new IllegalArgumentException(
                    "the entry '" + upgrading + "' needs 'release', 'upgrading', 'traits' and 'example'");
        }
    }

    static List<AcceptedDifference> listed() throws IOException {
        return parse(Files.readString(Path.of("seed-differences.yaml")));
    }

    static List<AcceptedDifference> parse(String yaml) {
        Object entries = new Load(LoadSettings.builder().build()).loadFromString(yaml);
        return entries == null
                ? List.of()
                : List.of(new ObjectMapper().convertValue(entries, AcceptedDifference[].class));
    }

    boolean covers(String name, Set<Trait> ofInput, String resultOfRelease) {
        return release.equals(name)
                && ofInput.containsAll(traits)
                && (refusal.isEmpty() || resultOfRelease.equals("refused: " + refusal));
    }

    boolean hasOptions() {
        return !todayWith.isEmpty() || !releaseWith.isEmpty();
    }
}
