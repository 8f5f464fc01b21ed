package dev.hypha.console.internal.cluster;

import dev.hypha.core.ProcessorLoad;
import java.time.Duration;

/// How calls use the processors of a worker: the sums of a [ProcessorLoad].
///
/// @param waitingWorkSeconds the estimated processor time of all calls there that wait for a processor
/// @param stuck whether abandoned calls hold all processors, or a full heap has left a class unusable
record ProcessorUsage(
        int count,
        int computing,
        int waitingByThemselves,
        int waitingForProcessor,
        int abandoned,
        Duration waitingWorkSeconds,
        boolean stuck) {
    static ProcessorUsage of(ProcessorLoad load) {
        ProcessorLoad.Calls calls = load.total();
        return new ProcessorUsage(
                load.processors(),
                calls.computing(),
                calls.waitingByThemselves(),
                calls.waitingForProcessor(),
                calls.abandoned(),
                load.waitingWork(),
                load.stuck());
    }
}
