package dev.hypha.graph.internal;

import dev.hypha.graph.Command;
import dev.hypha.graph.EdgeListSource;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.GraphSource;
import dev.hypha.graph.RmatSource;

/// Describes sources, programs and commands for people, who need not know the text form of a record.
public final class Descriptions {
    private static final String LAMBDA = "$$Lambda";

    private Descriptions() {}

    /// Describes a source: by its file, if it has one.
    public static String of(GraphSource source) {
        return switch (source) {
            case EdgeListSource list -> list.edges().toString();
            case RmatSource(int scale, int edgeFactor, long seed) ->
                "an R-MAT graph of scale " + scale + " with edge factor " + edgeFactor + " and seed " + seed;
            default -> plain(source);
        };
    }

    /// Describes a program, such as `PageRank (damping 0.85, iterations 20)`.
    public static String of(GraphProgram program) {
        return plain(program);
    }

    /// Describes the action of a command, to follow "cannot".
    public static String of(Command command) {
        return switch (command) {
            case Command.Load() -> "load its part of the graph";
            case Command.Begin _ -> "set the first values";
            case Command.Restore restore -> "go on from checkpoint " + restore.checkpoint();
            case Command.Step step -> "do superstep " + step.superstep();
            case Command.Save(long checkpoint) -> "copy its state for checkpoint " + checkpoint;
            case Command.Write() -> "write its results";
            case Command.Stop() -> "stop";
        };
    }

    private static String plain(Object thing) {
        String text = thing.toString();
        if (thing instanceof Record) {
            return ofRecord(text);
        }
        String name = thing.getClass().getName();
        if (!text.startsWith(name + "@")) {
            return text;
        }
        int lambda = name.indexOf(LAMBDA);
        return lambda < 0 ? name : "a lambda of " + name.substring(0, lambda);
    }

    /// Describes a record by its text form. Any other text stays as it is.
    public static String ofRecord(String text) {
        int open = text.indexOf('[');
        if (open <= 0 || !text.endsWith("]")) {
            return text;
        }
        String values = text.substring(open + 1, text.length() - 1);
        return text.substring(0, open) + (values.isEmpty() ? "" : " (" + values.replace('=', ' ') + ")");
    }
}
