package dev.hypha.pipeline;

import dev.hypha.InputOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Says that a step of a [Pipeline] has no result: inputs have failed, or a value is lost for good. If a call has
/// failed, the cause is its [dev.hypha.CallFailedException].
public final class PipelineException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<InputOutcome<?, ?>> failedInputs;

    PipelineException(String message) {
        this(message, null, List.of());
    }

    PipelineException(String message, @Nullable Throwable cause, List<InputOutcome<?, ?>> failedInputs) {
        super(message, cause);
        this.failedInputs = List.copyOf(failedInputs);
    }

    /// The inputs whose calls have failed, each with its [dev.hypha.Outcome.Failed]. The input of a chunk is its list.
    ///
    /// @return up to the first 10,000, in their order; none if a value is lost
    public List<InputOutcome<?, ?>> failedInputs() {
        return failedInputs;
    }
}
