package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.bridge.ProgramFiles;
import dev.hypha.core.internal.reach.Hashes;
import dev.hypha.spi.internal.Launcher;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The programs and the image with which a function makes its results. Only the node that runs a call knows them, so
/// they join its [Fingerprint] when its result is stored. What is not known now counts as unchanged.
///
/// @param startsPrograms whether the code of the function may start any
/// @param areHere whether its calls run in this JVM
record Tools(boolean startsPrograms, boolean areHere) {
    private static final String PROGRAM = "program ";
    private static final String DIGEST = "content of the image";
    private static final String IMAGE = "name of the image";

    /// Tells a result that needed no program from one of a release that has recorded none.
    private static final String RECORDED = "record of programs";

    static boolean isPart(String name) {
        return name.startsWith(PROGRAM) || name.equals(DIGEST) || name.equals(IMAGE) || name.equals(RECORDED);
    }

    private Optional<Launcher> run() {
        return Launcher.current().filter(_ -> !areHere);
    }

    private Optional<Launcher.Image> image() {
        return run().flatMap(Launcher::image);
    }

    /// The parts for a result that a call has just made.
    Map<String, Long> partsOf(Map<String, Long> programs) {
        Map<String, Long> parts = new HashMap<>();
        programs.forEach((name, hash) -> parts.put(PROGRAM + name, hash));
        if (startsPrograms) {
            parts.put(RECORDED, 0L);
        }
        image().ifPresent(image -> {
            parts.put(IMAGE, Hashes.of(image.name()));
            if (image.digests().size() == 1) {
                parts.put(DIGEST, Hashes.of(image.digests().iterator().next()));
            }
        });
        return parts;
    }

    /// Whether a result lacks the parts that one would get now.
    boolean areMissingIn(Fingerprint stored) {
        return (startsPrograms && !stored.parts().containsKey(RECORDED))
                || (image().isPresent() && !stored.parts().containsKey(IMAGE));
    }

    /// The parts of a stored result, each with another hash if no node has that tool any more.
    Map<String, Long> nowFor(Fingerprint stored) {
        Map<String, Long> parts = new HashMap<>();
        stored.parts().forEach((name, hash) -> {
            if (isPart(name)) {
                Set<Long> present = hashesOf(name, stored);
                parts.put(
                        name,
                        present.isEmpty() || present.contains(hash)
                                ? hash
                                : present.iterator().next());
            }
        });
        return parts;
    }

    /// The name of an image counts only if its content cannot be compared.
    private Set<Long> hashesOf(String part, Fingerprint stored) {
        Set<String> digests = image().map(Launcher.Image::digests).orElse(Set.of());
        if (part.startsWith(PROGRAM)) {
            return hashesOfProgram(part.substring(PROGRAM.length()));
        } else if (part.equals(DIGEST)) {
            return digests.stream().map(Hashes::of).collect(Collectors.toSet());
        } else if (part.equals(IMAGE) && (digests.isEmpty() || !stored.parts().containsKey(DIGEST))) {
            return image().map(it -> Set.of(Hashes.of(it.name()))).orElse(Set.of());
        }
        return Set.of();
    }

    private Set<Long> hashesOfProgram(String name) {
        return areHere
                ? ProgramFiles.hashOf(name).stream().boxed().collect(Collectors.toSet())
                : run().map(it -> it.hashesOfProgram(name)).orElse(Set.of());
    }
}
