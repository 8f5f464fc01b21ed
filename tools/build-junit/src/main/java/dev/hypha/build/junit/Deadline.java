package dev.hypha.build.junit;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/// Lets no class begin once the time of `.ci/run --for` is over. A class that has begun runs to its end, so that each
/// run gets further than the one before.
public final class Deadline implements ExecutionCondition {
    /// `TestResult` of `build-extension` knows these words too.
    static final String REASON = "left for the next run";

    private final long millis = Long.getLong("hypha.test.deadline", Long.MAX_VALUE);

    /// Called by JUnit.
    public Deadline() {}

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
        return System.currentTimeMillis() >= millis && TopClass.is(UniqueId.parse(test.getUniqueId()))
                ? ConditionEvaluationResult.disabled(REASON)
                : ConditionEvaluationResult.enabled("in time");
    }
}
