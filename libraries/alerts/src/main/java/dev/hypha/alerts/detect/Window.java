package dev.hypha.alerts.detect;

import java.util.Arrays;

/// The latest numbers of a sequence.
final class Window {
    private final float[] numbers;
    private int next;
    private int size;

    /// @param capacity a power of two
    Window(int capacity) {
        numbers = new float[capacity];
    }

    void add(double number) {
        numbers[next] = (float) number;
        next = (next + 1) & (numbers.length - 1);
        size = Math.min(size + 1, numbers.length);
    }

    void clear() {
        size = 0;
    }

    int size() {
        return size;
    }

    /// @param age 0 for the latest
    private float get(int age) {
        return numbers[(next - 1 - age) & (numbers.length - 1)];
    }

    /// The mean of the latest numbers; NaN if there are too few.
    double mean(int count) {
        if (size < count) {
            return Double.NaN;
        }
        double sum = 0;
        for (int i = 0; i < count; i++) {
            sum += get(i);
        }
        return sum / count;
    }

    /// The median of an odd count of the latest numbers; NaN if there are too few.
    double median(int count) {
        if (size < count) {
            return Double.NaN;
        }
        float[] sorted = new float[count];
        for (int i = 0; i < count; i++) {
            sorted[i] = get(i);
        }
        Arrays.sort(sorted);
        return sorted[count / 2];
    }

    /// The mean distance between the latest neighbours; NaN if there are too few.
    double roughness(int steps) {
        if (size <= steps) {
            return Double.NaN;
        }
        double sum = 0;
        for (int i = 0; i < steps; i++) {
            sum += Math.abs(get(i) - get(i + 1));
        }
        return sum / steps;
    }
}
