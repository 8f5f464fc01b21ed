package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// Says how long a [ConcurrencyLimit] may hold a call without making it miss its deadline. It waits for a
/// hundredth of its time, in which the first calls show what they need; for a twentieth if they have shown
/// anything; and for a third if more calls are known to do harm. Times count only from calls with a like deadline:
/// others may be for another host.
final class Deadlines {
    /// A call with less time never waits: the node would learn nothing in the part of it that can be spared.
    private static final long URGENT_NANOS = TimeUnit.SECONDS.toNanos(3);

    // The urgencies of the calls that have ended since they piled up, and of those that have ever queued.
    private long ended;
    private long queued;

    void ended(Ticket<?> ticket, boolean hasQueued) {
        ended |= ticket.urgency();
        queued |= hasQueued ? ticket.urgency() : 0;
    }

    void renew() {
        ended = 0;
    }

    /// @param fillMachine whether the calls run programs, or are proven to fill the heap
    long spareNanos(Ticket<?> ticket, CallTimes times, boolean fillMachine, boolean takeMemory) {
        long time = ticket.timeoutNanos;
        boolean knowsTimes = (ended & ticket.urgency()) != 0;
        boolean haveQueued = (queued & ticket.urgency()) != 0 && times.hasQueued();
        boolean doHarm = (knowsTimes && haveQueued) || fillMachine;
        boolean haveShown = knowsTimes || haveQueued || doHarm || takeMemory || ticket.function.computes();
        long spare = doHarm && times.longest() > 0
                ? Math.min(time / 3, time - 3 * times.longest())
                : Math.min(time / (haveShown ? 20 : 100), (time - times.recent()) / 4);
        return time <= URGENT_NANOS ? 0 : spare;
    }
}
