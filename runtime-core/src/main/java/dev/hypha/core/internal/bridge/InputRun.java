package dev.hypha.core.internal.bridge;

import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// What a [Batch] shows of the call for one input. It holds neither large arguments nor a result.
///
/// @param name may ask the file system
/// @param worker that of the last attempt
/// @param ran the time of the last attempt, with its way to the worker and back; zero if it is not known
/// @param failure the beginning of the message
public record InputRun(
        TaskId task,
        Supplier<String> name,
        Optional<NodeId> worker,
        int attempts,
        Duration ran,
        Progress progress,
        Optional<String> failure) {}
