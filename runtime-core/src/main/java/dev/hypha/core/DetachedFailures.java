package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.TaskId;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.NodeLog;
import java.util.Optional;
import org.slf4j.Logger;

/// Logs the failure of a detached call, because nobody reads its outcome. The caller does that after the last attempt,
/// and the callee if the caller is gone.
final class DetachedFailures {
    private static final Logger LOG = NodeLog.of(DetachedFailures.class);

    private DetachedFailures() {}

    static void warn(NodeId node, FunctionDescriptor<?, ?> function, TaskId id, Optional<String> name, Failure why) {
        if (FunctionNames.isInternal(function.name())) {
            return; // libraries watch their tasks themselves
        }
        LOG.warn(
                "HYP-CALL-018 node {}: the detached call {}{} {} has failed: {} {}{}",
                node,
                function.name(),
                name.map(it -> " [" + it + "]").orElse(""),
                id,
                why.code(),
                why.message(),
                why instanceof Failure.Threw threw
                        ? "\n" + threw.thrown().stackTrace().stripTrailing()
                        : "");
    }
}
