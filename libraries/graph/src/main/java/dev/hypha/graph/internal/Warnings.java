package dev.hypha.graph.internal;

import java.util.Optional;
import java.util.stream.Stream;

/// The codes of a job's warnings, by which they are found in its log.
public final class Warnings {
    /// A part of a source is not read.
    public static final String SOURCE = "HYP-GRAPH-010";

    /// The job does other work than its description or its program suggests.
    public static final String OTHER_WORK = "HYP-GRAPH-012";

    /// The job cannot use its checkpoints.
    public static final String CHECKPOINTS = "HYP-GRAPH-013";

    /// Ends the refusal of an id that is no number.
    public static final String TEXT_IDS_REMEDY =
            "If the ids are texts, set source.ids to text; in a program, use the source's withTextIds()";

    private Warnings() {}

    /// Takes warnings of [#OTHER_WORK] while a program computes. The engine's `Superstep` is one.
    public interface Collector {
        /// Notes something that the user should know. The same text counts once.
        void warn(String warning);
    }

    /// The warning in a line of a job's log, which begins with a time.
    public static Optional<String> in(String line) {
        return Stream.of(SOURCE, OTHER_WORK, CHECKPOINTS)
                .map(line::indexOf)
                .filter(start -> start >= 0)
                .min(Integer::compare)
                .map(line::substring);
    }
}
