package dev.hypha.core;

import dev.hypha.core.internal.scheduling.Slots;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/// Races for the only one of the [Slots]. `RacesTest` runs them.
public final class SlotsRaces {
    private SlotsRaces() {}

    @JCStressTest
    @Outcome(
            id = {"true, false", "false, true"},
            expect = Expect.ACCEPTABLE,
            desc = "one of them gets it")
    @State
    public static class QuickCallAndQueue {
        private final Slots slots = new Slots(1);

        @Actor
        public void quickCall(ZZ_Result result) {
            result.r1 = slots.tryTake();
        }

        @Actor
        public void queue(ZZ_Result result) {
            result.r2 = slots.takeOrWant(0);
        }
    }

    @JCStressTest
    @Outcome(
            id = {"true, false", "false, true", "true, true"},
            expect = Expect.ACCEPTABLE,
            desc = "the queue gets the slot, or is advanced")
    @State
    public static class WantWhileOneLeaves {
        private final Slots slots = new Slots(1);

        public WantWhileOneLeaves() {
            slots.tryTake();
        }

        @Actor
        public void leave(ZZ_Result result) {
            result.r1 = slots.giveBack();
        }

        @Actor
        public void queue(ZZ_Result result) {
            result.r2 = slots.takeOrWant(0);
        }
    }
}
