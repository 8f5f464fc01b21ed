package dev.hypha.alerts.detect;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/// Eight days of a series, thinned to the mean, the lowest and the highest value of each 20 minutes, and what they
/// let one expect now.
final class DailyHistory {
    private static final long SLOT_MILLIS = Duration.ofMinutes(20).toMillis();
    private static final int SLOTS_OF_DAY = 72;
    private static final int WEEK = 7;
    private static final int SLOTS = (WEEK + 1) * SLOTS_OF_DAY;

    static final int BYTES = Long.BYTES + Integer.BYTES + 3 * SLOTS * Float.BYTES;

    private final float[] means = new float[SLOTS];
    private final float[] lowest = new float[SLOTS];
    private final float[] highest = new float[SLOTS];
    private long slot = Long.MIN_VALUE / 2;
    private int count;
    private Outlook outlook = Outlook.NONE;

    /// What earlier days had at one time of day. NaN stands for too few days.
    ///
    /// @param usual the median of the days
    /// @param low the lowest level that is usual, if the day is a little early or late, or like a week ago
    /// @param high the highest such level
    /// @param trough the value that at least two days went down to
    /// @param peak the value that at least two days went up to
    /// @param swing how far at least two days moved within the hour, or the only day
    record Outlook(double usual, double low, double high, double trough, double peak, double swing) {
        static final Outlook NONE = new Outlook(Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);

        boolean isKnown() {
            return !Double.isNaN(usual);
        }

        /// How far a value is above or below the usual levels.
        double distance(double value) {
            return value - Math.clamp(value, low, high);
        }
    }

    /// Adds a point.
    ///
    /// @return what the days before let one expect of it
    Outlook add(long millis, double value) {
        long now = Math.floorDiv(millis, SLOT_MILLIS);
        if (now < slot) {
            return look(now); // a kept sample that is replayed after a restart, and is counted already
        }
        if (now > slot) {
            for (long passed = Math.max(slot + 1, now - SLOTS + 1); passed <= now; passed++) {
                means[place(passed)] = Float.NaN;
            }
            slot = now;
            count = 0;
            outlook = look(slot);
        }
        int place = place(slot);
        float number = (float) value;
        boolean isFirst = ++count == 1;
        means[place] = isFirst ? number : means[place] + (number - means[place]) / count;
        lowest[place] = isFirst ? number : Math.min(lowest[place], number);
        highest[place] = isFirst ? number : Math.max(highest[place], number);
        return outlook;
    }

    private static int place(long slot) {
        return Math.floorMod(slot, SLOTS);
    }

    private Outlook look(long slot) {
        double usual = Double.NaN;
        DoubleSummaryStatistics levels = new DoubleSummaryStatistics();
        for (int shift : new int[] {0, -1, 1}) {
            double[] days = days(slot + shift);
            if (days.length > 0) {
                double below = days[(days.length - 1) / 2];
                double above = days[days.length / 2];
                usual = Double.isNaN(usual) ? (below + above) / 2 : usual;
                levels.accept(below);
                levels.accept(above);
                float weekAgo = means[place(slot + shift - WEEK * SLOTS_OF_DAY)];
                levels.accept(Float.isNaN(weekAgo) ? below : weekAgo);
            }
        }
        List<DoubleSummaryStatistics> hours = hours(slot);
        double[] troughs = hours.stream().mapToDouble(it -> -it.getMin()).toArray();
        double[] peaks =
                hours.stream().mapToDouble(DoubleSummaryStatistics::getMax).toArray();
        double[] swings =
                hours.stream().mapToDouble(it -> it.getMax() - it.getMin()).toArray();
        return Double.isNaN(usual)
                ? Outlook.NONE
                : new Outlook(
                        usual,
                        levels.getMin(),
                        levels.getMax(),
                        -second(troughs),
                        second(peaks),
                        swings.length == 1 ? swings[0] : second(swings));
    }

    /// The means of the earlier days at the time of a slot, in ascending order.
    private double[] days(long at) {
        double[] days = new double[WEEK];
        int known = 0;
        for (long day = 1; day <= WEEK; day++) {
            float mean = means[place(at - day * SLOTS_OF_DAY)];
            if (!Float.isNaN(mean)) {
                days[known++] = mean;
            }
        }
        Arrays.sort(days, 0, known);
        return Arrays.copyOf(days, known);
    }

    /// The extremes of the hour around a slot, on each earlier day that has samples then.
    private List<DoubleSummaryStatistics> hours(long at) {
        List<DoubleSummaryStatistics> hours = new ArrayList<>();
        for (long day = 1; day <= WEEK; day++) {
            DoubleSummaryStatistics hour = new DoubleSummaryStatistics();
            for (int shift = -1; shift <= 1; shift++) {
                int place = place(at + shift - day * SLOTS_OF_DAY);
                if (!Float.isNaN(means[place])) {
                    hour.accept(lowest[place]);
                    hour.accept(highest[place]);
                }
            }
            if (hour.getCount() > 0) {
                hours.add(hour);
            }
        }
        return hours;
    }

    /// The second largest.
    private static double second(double[] values) {
        Arrays.sort(values);
        return values.length < 2 ? Double.NaN : values[values.length - 2];
    }

    void write(ByteBuffer out) {
        out.putLong(slot).putInt(count);
        for (int i = 0; i < SLOTS; i++) {
            out.putFloat(means[i]).putFloat(lowest[i]).putFloat(highest[i]);
        }
    }

    void read(ByteBuffer in) {
        slot = in.getLong();
        count = in.getInt();
        for (int i = 0; i < SLOTS; i++) {
            means[i] = in.getFloat();
            lowest[i] = in.getFloat();
            highest[i] = in.getFloat();
        }
        outlook = count == 0 ? Outlook.NONE : look(slot);
    }
}
