package dev.hypha.alerts.detect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DetectorTest {
    private static final Instant START = Instant.parse("2026-01-05T00:00:00Z");
    private static final int DAY = 288;

    private final Random random = new Random(7);

    private static List<Assessment> assess(int periodSeconds, int points, IntToDoubleFunction value) {
        Detector detector = new Detector();
        return IntStream.range(0, points)
                .mapToObj(i -> detector.add(START.plusSeconds((long) i * periodSeconds), value.applyAsDouble(i)))
                .toList();
    }

    /// The points after the first 300 at which an incident begins.
    private static List<Integer> starts(List<Assessment> all) {
        return IntStream.range(300, all.size())
                .filter(i -> all.get(i).phase() == Assessment.Phase.BEGINS)
                .boxed()
                .toList();
    }

    private static void assertOneStart(List<Assessment> all, int from, int to) {
        List<Integer> starts = starts(all);
        assertTrue(starts.size() == 1 && starts.getFirst() >= from && starts.getFirst() <= to, starts::toString);
    }

    private double noise() {
        return random.nextGaussian();
    }

    private static double office(int point) {
        return point % DAY >= 108 && point % DAY < 216 ? 70 : 20;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 60, 300, 3600})
    void aSpikeIsFoundAtOnceAtAnyPeriod(int seconds) {
        List<Assessment> all = assess(seconds, 1500, i -> 50 + noise() + (i == 1200 ? 9 : 0));

        assertEquals(List.of(1200), starts(all));
        assertTrue(
                all.get(1200).low() < 50
                        && all.get(1200).high() > 50
                        && all.get(1200).high() < 55,
                all.get(1200)::toString);
        assertFalse(all.get(1210).isIncident());
    }

    @Test
    void onlyTheStartOfAShiftScoresHighlyAndItsEndDoesNot() {
        List<Assessment> all = assess(300, 2000, i -> 50 + noise() + (i >= 1200 && i < 1500 ? 12 : 0));

        assertEquals(List.of(1200), starts(all));
        assertTrue(all.subList(1215, 2000).stream().allMatch(it -> it.score() < Assessment.ALERT_SCORE));
    }

    @Test
    void aShiftWithinTheNoiseIsFoundByItsLength() {
        assertOneStart(assess(60, 1600, i -> 50 + noise() + (i >= 1500 ? 1.5 : 0)), 1500, 1550);
    }

    @Test
    void aLastingLevelIsAcceptedWithinAnHour() {
        List<Assessment> all = assess(10, 2000, i -> 50 + noise() + (i >= 1000 ? 20 : 0));

        assertEquals(List.of(1000), starts(all));
        assertTrue(all.get(1200).isIncident());
        assertFalse(all.get(1360).isIncident());
        assertEquals(70, all.get(1360).expected(), 2);
    }

    @Test
    void aSlowDriftIsFound() {
        List<Integer> starts = starts(assess(300, 2500, i -> 50 + noise() + Math.max(0, i - 1500) / 100.0));

        assertTrue(starts.getFirst() > 1500 && starts.getFirst() < 1900 && starts.size() <= 3, starts::toString);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.15, 3})
    void aChangeOfVarianceIsFound(double factor) {
        assertOneStart(assess(300, 1800, i -> 50 + noise() * (i >= 1500 ? factor : 1)), 1500, 1540);
    }

    @Test
    void aMissingDailyPeakIsFoundAndTheNextPeakIsNoNews() {
        List<Assessment> all = assess(300, 9 * DAY, i -> (i / DAY == 6 ? 20 : office(i)) + noise());

        assertOneStart(all, 6 * DAY + 108, 6 * DAY + 120);
    }

    @Test
    void aPeakAtTheWrongTimeIsFound() {
        assertOneStart(
                assess(300, 8 * DAY, i -> (i >= 6 * DAY + 20 && i < 6 * DAY + 40 ? 70 : office(i)) + noise()),
                6 * DAY + 20,
                6 * DAY + 22);
    }

    @ParameterizedTest
    @CsvSource({"60, 3", "60, 45", "300, 10", "300, 120"})
    void aNightlyPeakIsNoNewsFromItsThirdDay(int seconds, int minutes) {
        int day = 86_400 / seconds;
        IntToDoubleFunction peak =
                i -> i % day >= day / 8 && i % day < day / 8 + minutes * 60 / seconds ? 30 + 2 * (i / day % 3) : 0;

        List<Integer> starts = starts(assess(seconds, 5 * day, i -> 50 + noise() + peak.applyAsDouble(i)));

        assertEquals(List.of(), starts.stream().filter(it -> it >= 2 * day).toList());
    }

    /// random-cut-forest-by-aws#400.
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 300, 3600})
    void aSmallChangeOfAnExactPatternIsNoIncident(int seconds) {
        List<Assessment> all = assess(seconds, 3600, i -> i % 3 == 0 ? 5 : i % 3 == 1 ? 10 : i < 3000 ? 2 : 3);

        assertTrue(all.stream().noneMatch(Assessment::isIncident));
    }

    /// random-cut-forest-by-aws#359.
    @ParameterizedTest
    @CsvSource({"1, 12, 8, 8", "1, 50, 100, 10", "5, 15, 10, 10", "10, 30, 30, 30", "40, 40, 10, 10", "1, 400, 8, 8"})
    void aSecondFaultSoonAfterTheFirstIsFound(int length, int pause, double first, double second) {
        int again = 1000 + length + pause;

        List<Assessment> all = assess(
                300,
                1600,
                i -> 50
                        + noise()
                        + (i >= 1000 && i < 1000 + length ? first : i >= again && i < again + length ? second : 0));

        List<Integer> starts = starts(all);
        assertEquals(2, starts.size(), starts::toString);
        assertEquals(1000, starts.getFirst());
        assertEquals(again, starts.getLast(), 2);
    }

    @Test
    void whatKeepsHappeningBecomesNormal() {
        List<Integer> starts = starts(assess(60, 4000, i -> 50 + noise() + (i >= 1000 && i % 97 == 0 ? 15 : 0)));

        assertTrue(starts.size() <= 4 && starts.getLast() < 1500, starts::toString);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -3, 1e-9, 1e15})
    void aConstantSeriesIsQuietUntilItChanges(double value) {
        assertEquals(List.of(900), starts(assess(60, 1000, i -> i == 900 ? 2 * value + 1 : value)));
    }

    @Test
    void scoresDependOnNeitherUnitNorLaterPoints() {
        double[] values = IntStream.range(0, 1200)
                .mapToDouble(i -> Math.exp(noise() / 2) + (i == 800 ? 20 : 0))
                .toArray();

        List<Assessment> plain = assess(60, 1200, i -> values[i]);
        List<Assessment> scaled = assess(60, 1200, i -> 1e12 + 1e6 * values[i]);

        assertEquals(plain.subList(0, 801), assess(60, 801, i -> values[i]));
        IntStream.range(0, 1200)
                .forEach(i -> assertEquals(plain.get(i).score(), scaled.get(i).score(), 0.01));
    }

    @Test
    void anyFiniteInputGivesAScoreAndARange() {
        double[] odd = {0, Double.MAX_VALUE, -Double.MAX_VALUE, Double.MIN_VALUE, 1e-300, 1, -1e40};
        Detector detector = new Detector();
        for (int i = 0; i < 3000; i++) {
            Instant time = START.plusSeconds(random.nextInt(50) == 0 ? random.nextInt(2_000_000) : 600L * i);

            Assessment it = detector.add(time, random.nextInt(20) == 0 ? odd[random.nextInt(odd.length)] : noise());

            assertTrue(
                    it.score() >= 0
                            && it.score() <= 1
                            && it.low() <= it.high()
                            && Double.isFinite(it.high() - it.low()),
                    it::toString);
        }
        assertThrows(IllegalArgumentException.class, () -> detector.add(START, Double.NaN));
    }

    @Test
    void earlierDaysOutliveADetector() {
        Detector first = new Detector();
        int day = 1440;
        IntToDoubleFunction value = i -> 50 + noise() + (i % day >= 300 && i % day < 310 ? 30 : 0);
        IntStream.range(0, 2 * day).forEach(i -> first.add(START.plusSeconds(60L * i), value.applyAsDouble(i)));

        for (Detector next : List.of(new Detector(first.earlierDays()), new Detector())) {
            boolean knows = !Arrays.equals(next.earlierDays(), new Detector().earlierDays());
            List<Assessment> third = IntStream.range(2 * day, 2 * day + 400)
                    .mapToObj(i -> next.add(START.plusSeconds(60L * i), value.applyAsDouble(i)))
                    .toList();
            assertEquals(knows, starts(third).isEmpty());
        }
        assertThrows(IllegalArgumentException.class, () -> new Detector(new byte[3]));
    }
}
