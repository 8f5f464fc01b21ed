package dev.hypha.graph.internal.edges;

import dev.hypha.graph.GraphSource;
import dev.hypha.graph.internal.Warnings;
import dev.hypha.spi.internal.ObjectCopies;
import dev.hypha.text.TextException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds what a job leaves out of its files. Each worker scans them several times, so the warnings do not come from
/// these scans, but from one look at the first rows.
public final class SourceWarnings {
    private SourceWarnings() {}

    /// Looks at the files of a source, as far as this machine has them. Errors are left to the workers.
    public static List<String> of(GraphSource source) {
        if (source instanceof BucketEdges objects) {
            return ofCopies(objects);
        }
        try {
            Optional<EdgeReader> files = EdgeReader.ofFiles(source);
            GraphSource listed = files.isPresent() ? EdgeParts.of(files.get().source()) : source;
            return listed instanceof EdgeParts parts
                    ? parts.warnings().stream()
                            .map(warning -> Warnings.SOURCE + " " + warning)
                            .toList()
                    : List.of();
        } catch (IOException | TextException e) {
            return List.of();
        }
    }

    private static List<String> ofCopies(BucketEdges objects) {
        List<String> warnings = new ArrayList<>();
        try {
            objects.withCopies(copies -> of(copies).forEach(each -> warnings.add(ObjectCopies.withObjects(each))));
        } catch (IOException e) {
            // The workers meet the same error.
        }
        return warnings;
    }
}
