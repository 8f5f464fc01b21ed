package dev.hypha.core;

import dev.hypha.core.internal.frames.IdRing;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.Z_Result;

/// Races of the thread that adds to an [IdRing] with other threads. `RacesTest` runs them.
public final class IdRingRaces {
    private IdRingRaces() {}

    /// Like a call, which gets another id on another connection for each attempt.
    private static final class Call implements IdRing.Entry {
        private volatile IdRing<?> ring;
        private volatile long id;

        Call addTo(IdRing<Call> next, long nextId) {
            id = nextId;
            ring = next;
            next.put(nextId, this);
            return this;
        }

        @Override
        public boolean isUnder(IdRing<?> asked, long askedId) {
            return id == askedId && asked.equals(ring);
        }

        @Override
        public long idIn(IdRing<?> asked) {
            return id;
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the entry is found in the old array or in the new one")
    @State
    public static class ReadWhileItGrows {
        private final IdRing<Call> ring = new IdRing<>();
        private final int size = ring.capacity();
        private final Call last = new Call().addTo(ring, size - 1);

        @Actor
        public void grow() {
            new Call().addTo(ring, last.id + size);
        }

        @Actor
        public void read(Z_Result result) {
            boolean found = true;
            for (int i = 0; i < size; i++) { // for about as long as the copying takes
                found &= last.equals(ring.get(size - 1));
            }
            result.r1 = found;
        }
    }

    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "the call that stays keeps its place")
    @State
    public static class RetryElsewhereWhileItGrows {
        private static final int LEAVING = 200;

        private final IdRing<Call> ring = new IdRing<>();
        private final Call stays = new Call().addTo(ring, 0);
        private final List<Call> leaving = IntStream.rangeClosed(1, LEAVING)
                .mapToObj(id -> new Call().addTo(ring, id))
                .toList();

        @Actor
        public void grow() {
            new Call().addTo(ring, ring.capacity());
        }

        /// Backwards, so that it meets the thread that copies.
        @Actor
        public void retry() {
            for (Call each : leaving.reversed()) {
                each.ring = null;
                each.id = stays.id;
            }
        }

        @Arbiter
        public void check(Z_Result result) {
            result.r1 = stays.equals(ring.get(0));
        }
    }
}
