package dev.hypha.alerts.internal.watch;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/// The latest samples of a series with their expected ranges: for plots, and to teach a new detector after a restart.
final class RecentSamples {
    static final int CAPACITY = 180;

    private final long[] millis = new long[CAPACITY];
    private final float[] numbers = new float[3 * CAPACITY];
    private int next;
    private int size;

    void add(Instant at, double value, Range range) {
        millis[next] = at.toEpochMilli();
        numbers[3 * next] = (float) value;
        numbers[3 * next + 1] = (float) range.low();
        numbers[3 * next + 2] = (float) range.high();
        next = (next + 1) % CAPACITY;
        size = Math.min(size + 1, CAPACITY);
    }

    int size() {
        return size;
    }

    /// @param age 0 for the latest
    double value(int age) {
        return numbers[3 * place(age)];
    }

    /// @param age 0 for the latest
    AlertPoint point(int age) {
        int i = place(age);
        return new AlertPoint(Instant.ofEpochMilli(millis[i]), numbers[3 * i], numbers[3 * i + 1], numbers[3 * i + 2]);
    }

    private int place(int age) {
        return Math.floorMod(next - 1 - age, CAPACITY);
    }

    /// The latest points, the oldest first.
    List<AlertPoint> latest(int count) {
        return IntStream.range(0, Math.min(count, size))
                .mapToObj(this::point)
                .toList()
                .reversed();
    }
}
