package dev.hypha.distribution;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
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
    void withCachedFilesAHostAddsAtMostThreeSecondsToTheFirstResult() throws Exception {
        host("login", "");
        Object[] onHost = {"--on", "login", "--on-config", "ssh_config", PRIMES};
        for (int run = 0; run < 2; run++) { // the second one archives the classes of the first
            secondsToResult(onHost);
        }
        double[] added = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            double here = secondsToResult(PRIMES);
            double there = secondsToResult(onHost);
            System.out.printf(Locale.ROOT, "the result takes %.2f s here, and %.2f s with --on%n", here, there);
            added[round] = there - here;
        }
        Arrays.sort(added);
        Trial.limit("the seconds that --on adds", added[ROUNDS / 2], 3);
    }

    private double secondsToResult(Object... words) throws Exception {
        long begun = System.nanoTime();
        ChildJvm run = run(words);
        run.await(PRIMES_RESULT);
        double seconds = Trial.secondsSince(begun);
        run.endsWith(0);
        return seconds;
    }

    /// Through the uplink, these files would take 13 times as long as the calls.
    @Test
    void behindAThinUplinkABatchInACommonPlaceTakesLittleMoreThanItsCalls() throws Exception {
        Machines machines = closeAtEnd(Machines.behindJumpHost(folder, 2));
        BucketServer store = closeAtEnd(new BucketServer(folder.resolve("store"), machines.inGatesNetwork()));
        machines.exposeOnGate(store.port);
        variables.putAll(store.variables("gate"));
        prefix.addAll(machines.onUsersMachine());
        Path in = Files.createDirectories(folder.resolve("common/in"));
        byte[] content = new byte[16_000_000];
        for (int i = 0; i < 60; i++) {
            new Random(i).nextBytes(content);
            Files.write(in.resolve("file-" + i), content);
        }
        store.copy(in, "s3://hypha/in");
        machines.throttleUsersLink("10mbit");

        for (Object place : List.of(in.getParent(), "s3://hypha")) {
            ChildJvm run = run(
                    "--ssh=host-1,host-2",
                    "--ssh-config=" + machines.folder.resolve("ssh_config"),
                    "--common=" + place,
                    program("SlowCopies.java"),
                    place + "/in",
                    place + "/out");
            run.process().onExit().join();
            System.out.println(run.endsWith(0));
            Trial.limit(
                    "a batch in " + place + ", relative to its calls",
                    Double.parseDouble(run.awaitGroup("ratio (\\S+)")),
                    1.15);
        }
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
