package dev.hypha.transport.internal;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/// Races for the right to write in a [WriteQueue]. `RacesTest` runs them. A result has the numbers of written frames,
/// of
/// dropped frames, and of reported ends.
public final class WriteQueueRaces {
    private WriteQueueRaces() {}

    @JCStressTest
    @Outcome(id = "2, 0, 0", expect = Expect.ACCEPTABLE, desc = "no frame is forgotten")
    @State
    public static class TwoSenders {
        private final RacedLink link = RacedLink.withCredit();

        @Actor
        public void send() {
            link.send();
        }

        @Actor
        public void sendToo() {
            link.send();
        }

        @Arbiter
        public void check(III_Result result) {
            link.report(result);
        }
    }

    @JCStressTest
    @Outcome(id = "1, 0, 0", expect = Expect.ACCEPTABLE, desc = "one of both threads sees the frame and the credit")
    @State
    public static class SendWhileCreditArrives {
        private final RacedLink link = new RacedLink();

        @Actor
        public void send() {
            link.send();
        }

        @Actor
        public void grant() {
            link.grant();
        }

        @Arbiter
        public void check(III_Result result) {
            link.report(result);
        }
    }

    @JCStressTest
    @Outcome(
            id = {"1, 0, 1", "0, 1, 1"},
            expect = Expect.ACCEPTABLE,
            desc = "the frame is written or dropped, and the end is reported once")
    @State
    public static class SendWhileItCloses {
        private final RacedLink link = RacedLink.withCredit();

        @Actor
        public void send() {
            link.send();
        }

        @Actor
        public void close() {
            link.close();
        }

        @Arbiter
        public void check(III_Result result) {
            link.report(result);
        }
    }
}
