package dev.hypha.core;

import dev.hypha.core.internal.callee.CalleeState;
import dev.hypha.core.internal.callee.Gate;
import dev.hypha.core.internal.callee.QueuedCall;
import java.util.stream.Stream;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/// Races for the only slot of a [Gate]. `RacesTest` runs them. A result has the numbers of calls that got the slot, of
/// taken slots, and of queued calls.
public final class GateRaces {
    private GateRaces() {}

    private record Call(CalleeState state) implements QueuedCall {}

    private static final class OneSlot {
        final Gate<Call> gate = new Gate<>(1, 2, _ -> {});
        final Call first = new Call(new CalleeState(true));
        final Call second = new Call(new CalleeState(true));

        void report(III_Result result) {
            result.r1 = (int) Stream.of(first, second)
                    .filter(each -> each.state.holds(CalleeState.SLOT))
                    .count();
            result.r2 = gate.running();
            result.r3 = gate.queued();
        }
    }

    @JCStressTest
    @Outcome(id = "1, 1, 1", expect = Expect.ACCEPTABLE, desc = "one runs, and one waits")
    @State
    public static class TwoEnter {
        private final OneSlot slot = new OneSlot();

        @Actor
        public void first() {
            slot.gate.enter(slot.first, 0);
        }

        @Actor
        public void second() {
            slot.gate.enter(slot.second, 0);
        }

        @Arbiter
        public void check(III_Result result) {
            slot.report(result);
        }
    }

    @JCStressTest
    @Outcome(id = "2, 1, 0", expect = Expect.ACCEPTABLE, desc = "no call waits beside a free slot")
    @State
    public static class EnterWhileOneLeaves {
        private final OneSlot slot = new OneSlot();

        public EnterWhileOneLeaves() {
            slot.gate.enter(slot.first, 0);
        }

        @Actor
        public void leave() {
            slot.gate.leave();
        }

        @Actor
        public void enter() {
            slot.gate.enter(slot.second, 1);
        }

        @Arbiter
        public void check(III_Result result) {
            slot.report(result);
        }
    }

    @JCStressTest
    @Outcome(
            id = {"2, 1, 0", "1, 0, 0"},
            expect = Expect.ACCEPTABLE,
            desc = "the waiting call is started or removed, but not both")
    @State
    public static class CancelWhileOneLeaves {
        private final OneSlot slot = new OneSlot();

        public CancelWhileOneLeaves() {
            slot.gate.enter(slot.first, 0);
            slot.gate.enter(slot.second, 0);
        }

        @Actor
        public void leave() {
            slot.gate.leave();
        }

        @Actor
        public void cancel() {
            slot.gate.remove(slot.second);
        }

        @Arbiter
        public void check(III_Result result) {
            slot.report(result);
        }
    }
}
