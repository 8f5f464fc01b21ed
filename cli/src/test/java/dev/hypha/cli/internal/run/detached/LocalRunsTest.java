package dev.hypha.cli.internal.run.detached;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Reads `src/test/resources/runs-1`, the folder of a run in format 1. Never change that fixture.
class LocalRunsTest {
    private static final String NAME = "night-1";

    @TempDir
    Path state;

    private Path run;
    private Runs runs;

    @BeforeEach
    void copyFixture() throws IOException {
        run = Files.createDirectories(state.resolve("hypha/runs").resolve(NAME));
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/runs-1"))) {
            for (Path each : files.toList()) {
                Files.copy(each, run.resolve(each.getFileName()));
            }
        }
        runs = new LocalRuns(Map.of("XDG_STATE_HOME", state.toString()));
    }

    private static String refusal(Executable action) {
        return assertThrows(LaunchException.class, action).getMessage();
    }

    @Test
    void formatOneGivesItsStateOutputAndLaunch() throws Exception {
        assertEquals(
                List.of(new RunStatus(
                        NAME,
                        RunStatus.State.FAILED,
                        Optional.of(new RunStatus.End(3, Instant.parse("2027-01-05T06:10:00Z"))),
                        Instant.parse("2027-01-04T22:00:00Z"),
                        "/scratch/ann",
                        "4 calls in 8h10m: 4 succeeded",
                        List.of("TOKEN"))),
                runs.list());

        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = new Follower(runs, new RunPlace(), new Messages(new PrintStream(err)))
                .follow(NAME, new PrintStream(out), new PrintStream(err));
        assertEquals(
                List.of(3, "a whole line\nno break", "hypha: running on worker-1\n"),
                List.of(exitCode, out.toString(UTF_8), err.toString(UTF_8)));

        assertEquals(
                new Launch(
                        List.of("run", "--on", "login", "--head-option=--time=600", "--env", "TOKEN", "Night.java"),
                        "/scratch/ann",
                        new Launch.Code(
                                List.of(new Launch.Jar("/opt/hypha/lib/cli.jar", Optional.empty())),
                                List.of(new Launch.Jar("/home/ann/Night.jar", Optional.of("Night.jar"))),
                                "Night",
                                true),
                        List.of("-Duser.timezone=Asia/Tokyo"),
                        List.of("TOKEN"),
                        Optional.of(List.of("--time=600"))),
                new RunFolder(run).description().launch());
        assertHas(refusal(() -> runs.again(NAME, Map.of())), "needs /opt/hypha/lib/cli.jar, which is gone");
    }

    @Test
    void aRunOfAnotherMachineLivesAsLongAsItShowsSignsOfLife() throws Exception {
        Files.delete(run.resolve("end.json"));
        new RunFolder(run).showLife();
        assertEquals(RunStatus.State.RUNNING, runs.status(NAME).state());
        assertHas(refusal(() -> runs.remove(NAME)), "has not ended");

        Files.setLastModifiedTime(
                run.resolve("alive"), FileTime.from(Instant.now().minus(RunFolder.SILENCE_MAX)));

        assertEquals(RunStatus.State.KILLED, runs.status(NAME).state());
        assertEquals(137, runs.status(NAME).end().orElseThrow().exitCode());
    }

    @Test
    void aRunOfThisMachineIsKilledAsSoonAsItsLockIsFree() throws Exception {
        Files.delete(run.resolve("end.json"));
        new RunFolder(run).claim().close();

        assertEquals(RunStatus.State.KILLED, runs.status(NAME).state());
    }

    @Test
    void onlyTheFoldersOfRunsAreDeleted() throws Exception {
        Path foreign = Files.createDirectory(run.resolveSibling("notes-1"));
        for (String name : List.of("notes-1", "..", "../runs/night-1", "")) {
            assertHas(refusal(() -> runs.remove(name)), "HYP-LAUNCH-011 there is no run '" + name + "'");
        }

        runs.remove(NAME);

        assertEquals(List.of(), runs.list());
        assertTrue(Files.exists(foreign));
    }

    @Test
    void aLaterFormatIsRefused() throws IOException {
        Files.writeString(run.resolve("run.json"), "{\"format\": 2}");

        assertHas(refusal(() -> runs.status(NAME)), "has the format 2, and this Hypha reads 1");
    }
}
