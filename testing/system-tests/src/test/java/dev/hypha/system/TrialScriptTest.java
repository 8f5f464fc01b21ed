package dev.hypha.system;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `trial.sh` in a checkout whose Maven prints its arguments, and leaves a prepared report.
@Tag("process")
class TrialScriptTest {
    private static final String PASSES = "";
    private static final String FAILS = "    <failure message=\"9 &gt; 3\"/>\n";

    @TempDir
    Path checkout;

    @BeforeEach
    void createCheckout() throws IOException {
        Path scripts = Files.createDirectories(checkout.resolve("testing/system-tests"));
        for (String name : List.of("trial.sh", "trial.awk")) {
            Files.copy(Path.of(name), scripts.resolve(name));
        }
        Path tests = Files.createDirectories(checkout.resolve("libraries/shop/src/test/java/shop"));
        Files.writeString(tests.resolve("CartTest.java"), "@Tag(\"long\") class CartTest { void killedCart() {} }");
        Path maven = Files.writeString(checkout.resolve("mvnw"), """
                #!/bin/sh
                echo "$@"
                for each; do
                    case "$each" in -Dtest.reports=*) cp report "${each#*=}/TEST-shop.CartTest.xml" || exit 1 ;; esac
                done
                """);
        assertTrue(maven.toFile().setExecutable(true));
    }

    private static String testCase(String name, String outcome) {
        return "  <testcase name=\"%s\" classname=\"shop.CartTest\" time=\"2\">\n%s  </testcase>\n"
                .formatted(name, outcome);
    }

    private void nextReport(String... cases) throws IOException {
        Files.writeString(checkout.resolve("report"), "<testsuite name=\"shop.CartTest\">\n" + String.join("", cases));
    }

    private String trial(int exit, String... arguments) throws Exception {
        List<String> command = Stream.concat(Stream.of("bash", "testing/system-tests/trial.sh"), Stream.of(arguments))
                .toList();
        try (ChildJvm script = ChildJvm.start(
                new ProcessBuilder(command).directory(checkout.toFile()).redirectErrorStream(true))) {
            return script.endsWith(exit);
        }
    }

    @Test
    void aResumedTrialLeavesOutWhatHasPassedAndShowsEarlierFailures() throws Exception {
        nextReport(testCase("paused", PASSES), testCase("killed(int)[1]", FAILS), testCase("killed(int)[2]", PASSES));
        assertHas(trial(1, "--seed", "7", "--short"), "4 s  CartTest#killed: 9 > 3", "1 passed, 1 failed");

        nextReport(testCase("killed(int)[1]", PASSES), testCase("killed(int)[2]", PASSES));
        assertHas(
                trial(0, "--resume"),
                "!shop.CartTest#paused, ",
                "-Dhypha.trial=false -Dhypha.test.seed=7",
                "CartTest#killed (earlier failures: 1)",
                "2 passed (1 after a failure), 0 failed");
    }

    @Test
    void aClassThatFailsAfterItsMethodsRunsAgainAsAWhole() throws Exception {
        nextReport(testCase("paused", PASSES), testCase("", FAILS));
        assertHas(trial(1), "CartTest: 9 > 3");
        nextReport(testCase("paused", PASSES));
        assertFalse(trial(0, "--resume").contains("!shop"));
    }

    @Test
    void inheritedNestedTestsCountForTheClassThatRunsThem() throws Exception {
        String nested = "ShopContract$Orders";
        nextReport(
                testCase("odd", "    <skipped/>\n").replace("CartTest", nested),
                testCase("paid", PASSES).replace("CartTest", nested));
        assertHas(trial(0), "-Dtest=*Test*,*Contract$*, ", "4 s  CartTest#(nested)", "1 passed, 0 failed, 0 skipped");
        nextReport();
        assertHas(trial(0, "--resume"), "!shop.CartTest*, ");
    }

    @Test
    void fullFormsThatJudgeTimesRunAlone() throws Exception {
        nextReport(testCase("paused", PASSES));
        assertHas(
                trial(0),
                " -T2 -Dtest.jit= ",
                "-Dgroups=(trial | long) & !timed ",
                " -T1 -DforkCount=1 ",
                "-Dgroups=timed ");
    }

    @Test
    void aNewTrialForgetsTheLastOne() throws Exception {
        nextReport(testCase("paused", PASSES), testCase("killed", FAILS));
        trial(1);
        nextReport(testCase("paused", PASSES));
        assertFalse(trial(0).contains("!shop"));
    }

    @Test
    void aFailedBuildFailsTheTrial() throws Exception {
        nextReport(testCase("paused", PASSES));
        trial(0);
        Files.delete(checkout.resolve("report"));
        assertHas(trial(1, "--resume"), "1 passed, 0 failed", "the build has failed");
    }

    @Test
    void namesChooseScenariosAndFoldersChooseModules() throws Exception {
        nextReport(testCase("killedCart", PASSES));
        assertHas(trial(0, "killed"), "-pl libraries/shop ", "-Dtest=shop/CartTest*#killed*, ");
        nextReport(testCase("killedCart", PASSES));
        assertHas(trial(0, "libraries/shop/"), "-pl libraries/shop ", "-Dtest=*Contract$*,shop/CartTest*, ");
    }

    @Test
    void wrongArgumentsAreRefusedAndKeepTheReports() throws Exception {
        assertHas(trial(1, "--resume"), "there is no trial to resume");
        nextReport(testCase("paused", PASSES));
        trial(0);
        assertHas(trial(1, "--resume", "--short"), "the full forms with seed 1");
        assertHas(trial(1, "--resum"), "no option --resum");
        assertHas(trial(1, "--seed"), "--seed needs a number");
        assertHas(trial(1, "kiled"), "no scenario 'kiled'");
        assertHas(trial(1, "libraries/shoe"), "no scenario 'libraries/shoe'");
        assertTrue(Files.exists(checkout.resolve("target/trial/1/TEST-shop.CartTest.xml")));
    }
}
