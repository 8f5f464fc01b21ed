package dev.hypha.distribution;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The speed goals of `hypha run`.
@OnlyInTrial
@Tag("timed")
class RunSpeedTest extends RunFixture {
    private static final int ROUNDS = 5;

    @Test
    void withCachedFilesTheFirstResultOverSshTakesAtMostTwiceTheStartOfANode() throws Exception {
        host("big", "");
        for (int run = 0; run < 2; run++) { // the second one archives the classes of the first
            ChildJvm probe = runOn("big", PROBE);
            ask(probe, "property user.name");
            finish(probe);
        }
        double[] ratios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long begun = System.nanoTime();
            ChildJvm node = hypha("node", "--listen", "tcp://127.0.0.1:0");
            node.endpoint();
            double start = Trial.secondsSince(begun);
            node.kill();

            begun = System.nanoTime();
            ChildJvm probe = runOn("big", PROBE);
            ask(probe, "property user.name");
            double result = Trial.secondsSince(begun);
            finish(probe);
            System.out.printf(
                    Locale.ROOT, "a node starts in %.2f s, and the first result takes %.2f s%n", start, result);
            ratios[round] = result / start;
        }
        Arrays.sort(ratios);
        Trial.limit("the first result over SSH, in starts of a node", ratios[ROUNDS / 2], 2);
    }

    @Test
    void rememberingCostsCallsOfTenMillisecondsAtMostFivePercent() throws Exception {
        ChildJvm batches = run(program("RememberCost.java"));
        System.out.println(batches.endsWith(0));
        Trial.limit(
                "a batch that remembers, relative to a plain one",
                Double.parseDouble(batches.awaitGroup("median (\\S+)")),
                1.05);
    }
}
