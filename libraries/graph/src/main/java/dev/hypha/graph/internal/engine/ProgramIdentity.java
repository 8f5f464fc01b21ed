package dev.hypha.graph.internal.engine;

import dev.hypha.graph.DoubleRelaxation;
import dev.hypha.graph.GraphProgram;
import dev.hypha.graph.LongRelaxation;
import dev.hypha.graph.internal.Descriptions;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Optional;

/// Names the program of a [dev.hypha.graph.GraphJob] in its checkpoints, so that a job with another one is refused.
final class ProgramIdentity {
    private static final String ALGORITHMS = "dev.hypha.graph.algorithms.";

    private ProgramIdentity() {}

    /// The identity of a program, by which a checkpoint is matched to it; empty if its class has no permanent
    /// name. A relaxation is identified by its class and parameters, because its result depends on nothing else.
    /// Other programs are identified by their class alone; [Resumption] compares their parameters.
    static Optional<String> of(GraphProgram program) {
        Class<?> type = program.getClass();
        if (type.isAnonymousClass() || type.isHidden()) {
            return Optional.empty();
        }
        boolean isRelaxation = program instanceof LongRelaxation || program instanceof DoubleRelaxation;
        return Optional.of(isRelaxation && hasStableText(program) ? program.toString() : type.getName());
    }

    /// Describes a property of a checkpoint: a program by its [identity][#of], and a number by itself. Classes of
    /// applications keep their full names, so that two of them never look the same.
    static String describeStored(String property) {
        return Descriptions.ofRecord(property).replace(ALGORITHMS, "");
    }

    /// Whether the program's text is one line, and the same in every process. This holds for records of simple
    /// values, but not for arrays, sets or lambdas.
    private static boolean hasStableText(GraphProgram program) {
        Class<?> type = program.getClass();
        return type.isRecord()
                && Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getType)
                        .allMatch(each -> each.isPrimitive() || each == String.class)
                && program.toString().chars().noneMatch(Character::isISOControl);
    }
}
