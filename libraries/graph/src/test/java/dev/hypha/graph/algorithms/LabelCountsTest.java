package dev.hypha.graph.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelCountsTest {
    /// Its small multiples all have the same place in the table.
    private static final long COLLIDING = BigInteger.valueOf(0x9E3779B97F4A7C15L)
            .modInverse(BigInteger.TWO.pow(64))
            .longValue();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void smallestOfTheMostFrequentLabelsWins(boolean collide) {
        Random random = new Random(1);
        for (int round = 0; round < 3000; round++) {
            int count = 1 + random.nextInt(round % 10 == 0 ? 500 : 20);
            int different = 1 + random.nextInt(count);
            long[] heard = random.longs(count + 3, -1, different)
                    .map(label -> collide ? label * COLLIDING : label)
                    .toArray();
            Map<Long, Integer> times = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                times.merge(heard[i], 1, Integer::sum);
            }
            int most = Collections.max(times.values());
            times.values().removeIf(each -> each < most);
            assertEquals(Collections.min(times.keySet()), LabelCounts.mostFrequent(heard, count));
        }
    }
}
