package dev.hypha.graph.internal.engine;

import dev.hypha.checkpoint.Manifest;
import dev.hypha.graph.GraphProgram;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether a job that continues from a checkpoint would compute the same as one that starts anew.
final class Resumption {
    /// Has a version, and then `;name=value` for each of the [ProgramTraits].
    private static final String PROPERTY = "traits";

    private static final String VERSION = "1";

    private final Map<String, String> traits;
    private final Set<String> changeable;
    private final int superstepsMax;

    Resumption(GraphProgram program, int superstepsMax) {
        this.traits = ProgramTraits.of(program);
        this.changeable = program.changeableParameters();
        this.superstepsMax = superstepsMax;
    }

    /// What a manifest says of its program.
    Map<String, String> properties() {
        StringBuilder text = new StringBuilder(VERSION);
        traits.forEach(
                (name, value) -> text.append(';').append(name).append('=').append(value));
        return Map.of(PROPERTY, text.toString());
    }

    /// Says why the job must not continue from a checkpoint. Those of older releases have no traits.
    Optional<String> objectionTo(Manifest manifest) {
        if (manifest.iteration() >= superstepsMax) {
            return Optional.of("that is of superstep " + manifest.iteration() + ", and the job ends after superstep "
                    + superstepsMax);
        }
        List<String> stored =
                List.of(manifest.properties().getOrDefault(PROPERTY, VERSION).split(";", -1));
        if (!stored.getFirst().equals(VERSION)) {
            return Optional.of("a newer release has described its program");
        }
        for (String entry : stored.subList(1, stored.size())) {
            String name = entry.substring(0, entry.indexOf('='));
            String before = entry.substring(name.length() + 1);
            String now = traits.getOrDefault(name, before);
            if (!now.equals(before) && !changeable.contains(name)) {
                return Optional.of(ProgramTraits.describeChange(name, before, now));
            }
        }
        return Optional.empty();
    }
}
