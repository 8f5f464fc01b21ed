package dev.hypha.cli;

import dev.hypha.graph.JobFile;
import dev.hypha.graph.JobSpec;
import dev.hypha.stream.StreamSpec;
import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The content of a job file.
sealed interface JobDescription {
    /// The number of characters that are read to tell the kinds apart.
    int LENGTH_MAX = 1 << 24;

    record OfGraph(JobSpec spec) implements JobDescription {}

    record OfStream(StreamSpec spec) implements JobDescription {}

    static JobDescription read(Path file) {
        try {
            String text = YamlValues.text(file, LENGTH_MAX);
            if (StreamSpec.isStream(text)) {
                return new OfStream(StreamSpec.parse(text));
            }
            if (!Files.isRegularFile(file)) { // a pipe can be read only once
                return new OfGraph(JobFile.parse(text));
            }
        } catch (IOException e) {
            // The reader of graph jobs says what is wrong with the file.
        }
        return new OfGraph(JobFile.read(file));
    }
}
