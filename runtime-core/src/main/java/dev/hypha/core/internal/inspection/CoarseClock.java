package dev.hypha.core.internal.inspection;

/// A clock for times that are shown to people, with a resolution of 20 ms: the node updates it with [#tick]. Reading
/// it costs almost nothing, whereas reading the system clock may cost more than all other bookkeeping of a small
/// call.
///
/// Times are milliseconds in an `int`, so that objects which store them stay small. They overflow after 49 days: use
/// [#between] for differences.
public final class CoarseClock {
    private static final long NANOS_OF_MILLI = 1_000_000;

    private volatile int millis = now();

    private static int now() {
        return (int) (System.nanoTime() / NANOS_OF_MILLI);
    }

    /// Reads the system clock.
    public void tick() {
        millis = now();
    }

    /// The time of the last [#tick], or the exact time while the flight recorder records calls.
    public int millis() {
        return CallRecorder.isOn() ? now() : millis;
    }

    /// The time from one moment to a later one. It must be less than 49 days.
    public static long between(int earlier, int later) {
        return Integer.toUnsignedLong(later - earlier);
    }
}
