package dev.hypha.durable.internal.store;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import java.util.Optional;
import java.util.OptionalLong;

/// How a run has ended, as its worker reports it.
public sealed interface Report {
    RunId run();

    /// The function has returned.
    record Succeeded(RunId run, CheckedBytes result) implements Report {}

    /// The call has failed for good.
    ///
    /// @param cause the number of the step whose failure the function has let escape
    record Failed(RunId run, Failure failure, OptionalLong cause) implements Report {}

    /// The function threw, and the next attempt follows.
    record Retried(RunId run, Failure failure, long pauseMillis) implements Report {}

    /// The same attempt is for another run to make.
    ///
    /// @param started false if the function certainly has not run
    /// @param waiting where a parent is still parked, because this run has not started
    record HandedBack(RunId run, boolean started, Optional<String> waiting) implements Report {
        public HandedBack(RunId run, boolean started) {
            this(run, started, Optional.empty());
        }
    }

    /// The parent has left memory while it waited.
    ///
    /// @param waiting the column of `Wake`
    /// @param deadline when its `within` ends, if later runs of this attempt must keep that time
    record Parked(RunId run, String waiting, OptionalLong deadline) implements Report {}

    /// The worker's code does not fit what is stored, so the call waits for other code.
    record Blocked(RunId run, Failure why) implements Report {}

    /// The workflow begins again with another call.
    record Continued(RunId run, EncodedCall next) implements Report {}
}
