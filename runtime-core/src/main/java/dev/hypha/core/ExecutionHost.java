package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.spi.ProcessClass;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the [Execution]s of a node share. It is one object, so that each of them needs only one reference. The parts
/// that know all calls are above an execution, which sees them through the four interfaces here.
record ExecutionHost(
        NodeBase node,
        Admitter admission,
        Grants grants,
        LoadListener load,
        Recorder recorder,
        KeyedOutcomes keys,
        Programs programs,
        FunctionPools pools,
        FutureWaits futureWaits,
        Channels channels) {

    /// Decides whether a call may run: the [Admission].
    interface Admitter {
        boolean confirm(Execution call);

        void admitAgain(Execution call);

        void withdraw(Execution call);

        boolean giveBack(Execution call, Failure why);

        void lendSlot(Execution call);

        void takeSlotBack(Execution call);
    }

    /// Takes back what a call was granted, and passes it on: the [NodeQueue].
    interface Grants {
        void functionEnded(Execution call);

        void giveSlotBack();

        void leave(Execution call);

        void advance();

        Optional<ChildSupply.Grant> claimChild(Execution call, ProcessClass owner);

        List<Integer> unitsOf(Execution call, String resource);
    }

    /// Learns what a function does to the processors and the heap: the [Processors].
    interface LoadListener {
        Runnable countDelegation(FunctionProfile function);

        void abandoned(Execution call);

        void threw(Throwable thrown);

        void heapWasFull(Execution call);
    }

    /// Records the events of calls for operators: the [TaskRecords].
    interface Recorder {
        void started(Execution call);

        void resourcesChanged(Execution call, boolean held);

        /// The failure is null for a success.
        void ended(Execution call, @Nullable Failure failure);
    }
}
