package dev.hypha.rollout;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.rollout.spi.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What plans, as people write them, do to files.
class SetConfigurationTest extends LocalDriver {

    private static Plan plan(String file, String step, String settings, String tenants) {
        return new Plan("""
                name: p
                settings: {health: none, %s}
                stages: [{name: s, steps: [{type: set-configuration, target: "${folder}/%s", %s}]}]
                tenants: [%s]
                """.formatted(settings, file, step, tenants));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /// A tilde is a line end.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', emptyValue = "", textBlock = """
            a.json       | {"r": 0.5}  | set: {r: 1e-3, s: "${s}", t: "1e3"} | s: 0.0000001 | a | {"r": 1e-3, "s": 0.0000001, "t": "1e3"}
            a.json       | {"c": "ab"} | set: {c: 12e3, d: 58899e0}  | `` | a | {"c": "12e3", "d": "58899e0"}
            a.json       | {"v": "1.9"}| set: {v: "${version}"}      | version: 1.10 | a | {"v": "1.10"}
            a.json       | {}          | content: {r: [1e-3]}        | `` | a | {"r":[1e-3]}
            a.yml        | a: 1 # x~   | set: {a: 2}                 | `` | a | a: 2 # x~
            a.conf       | /**/{"a": 1}| set: {a: 2}                 | `` | a | /**/{"a": 2}
            a.properties | ``          | set: {r: 1e-3}              | `` | a | r=1e-3~
            a.properties | ``          | set: {"${tenant}": "${p}"}  | p: 40 | {name: a, settings: &l {p: 80}}, {name: b, settings: {<<: *l}}, {name: c, settings: {<<: [*l], p: 9}} | a=80~b=80~c=9~
            a.properties | ``          | set: {a: "${db_host}", b: "${dbHost}"} | db_host: one, dbHost: two | a | a=one~b=two~
            a.properties | ``          | set: {a: "${db_host}", b: "${dbHost}"} | db_host: one, dbHost: two | {name: a, settings: {db_host: own}} | a=own~b=two~
            a.properties | x=1         | content: {db: {pool: 2}}    | `` | a | db.pool=2~
            a.properties | x=1         | content: ""                 | `` | a | ``
            a.properties | ``          | set: {u: "db://${h}/shop"}  | h: [x, y] | a | u=db://x,y/shop~
            a.yaml       | ``          | content: "h: ${h}\\nu: /${h}" | h: [x, y] | a | h: [x, y]~u: /x,y
            """)
    void documentGetsWhatThePlanMeans(
            String name, String before, String step, String settings, String tenants, String after) throws Exception {
        Path file = write(name, before.replace('~', '\n'));
        Rollout rollout =
                rollouts.submit(new Plan(plan(name, step, settings, tenants).text() + "lists-in-brackets: no"));
        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals(after, Files.readString(file).replace('\n', '~'));
        assertEquals(List.of(), rollout.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.properties | content:              | a                              | line 3 has 'content' without a value
            a.xml        | content: {a: 1}       | a                              | would be written as JSON
            a.properties | set: {a: 1}           | {name: a, settings: {<<: x}}   | << cannot merge
            """)
    void mistakeIsRefused(String name, String step, String tenants, String text) {
        assertHas(
                assertThrows(RolloutException.class, () -> rollouts.submit(plan(name, step, "pool: 40", tenants)))
                        .getMessage(),
                text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.properties    | set: {a: "${pool}"} | {name: a, settings: {pool2: 1}} | nothing uses the tenant's setting 'pool2'
            a.properties    | set: {a: }          | a | line 3 has a key without a value
            b.properties    | set: {a: 1}         | a | does not exist, so the step creates it with only the keys
            a.properties | set: {a: "${pool}"}   | {name: a, settings: {pol: 80}} | did you mean 'pool'
            no/a.properties | set: {a: 1}         | a | the folder of
            """)
    void doubtIsAWarningInTheDryRunAndAtSubmission(String name, String step, String tenants, String text)
            throws Exception {
        write("a.properties", "");
        Plan plan = plan(name, step, "pool: 40", tenants);
        assertHas(rollouts.check(plan).warnings().toString(), text);
        Rollout rollout = rollouts.submit(plan);
        assertHas(rollout.warnings().toString(), text);
        rollout.await();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"''|h=1,2|1", "lists-in-brackets: yes|h=[1, 2]|0"})
    void aListInATextIsJoinedWithAWarningUnlessThePlanChooses(String option, String after, int warnings)
            throws Exception {
        Path file = write("a.toml", "");

        Rollout rollout = rollouts.submit(
                new Plan(plan("a.toml", "content: 'h=${h}'", "h: [1, 2]", "a").text() + option));

        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals(after, Files.readString(file));
        assertEquals(warnings, rollout.warnings().size());
    }

    @Test
    void dryRunWarnsOfAnIndexWithoutAList() throws Exception {
        write("a.json", "{}");
        assertHas(
                rollouts.check(plan("a.json", "set: {'s[0].p': 1}", "", "a"))
                        .warnings()
                        .toString(),
                "has no list for 's[0].p'");
    }

    @Test
    void noBreakSpaceIsNamed() {
        String text = plan("a.json", "set: {a: 1}", "", "a").text().replaceFirst("name: ", "name:\u00A0");
        assertHas(
                assertThrows(RolloutException.class, () -> rollouts.submit(new Plan(text)))
                        .getMessage(),
                "line 1 has a non-breaking space");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void linkOutOfTheAllowedFolderIsRefusedAlsoIfItComesLater(@TempDir Path outside) throws Exception {
        Path file = Files.writeString(outside.resolve("a.properties"), "a=1");
        Plan plan =
                new Plan(plan("sub/a.properties", "set: {a: 2}", "", "a").text() + "waves: [{wave: 1, approval: yes}]");
        Rollout waiting = rollouts.submit(plan);
        Files.createSymbolicLink(folder.resolve("sub"), outside);
        assertHas(
                assertThrows(RolloutException.class, () -> rollouts.preview(plan))
                        .getMessage(),
                "leads through a symbolic link");
        waiting.approve();
        assertHas(assertEnds(RolloutState.FAILED, waiting).detail(), "leads through a symbolic link");
        assertEquals("a=1", Files.readString(file));
    }

    @Test
    void hardLinkSurvivesChangeAndRollback() throws Exception {
        Path other = Files.createLink(folder.resolve("other"), write("a.properties", "a=1000"));
        Rollout rollout = rollouts.submit(plan("a.properties", "set: {a: 2}", "", "a"));
        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals("a=2\n", Files.readString(other));
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals("a=1000", Files.readString(other));
        assertTrue(Files.isSameFile(other, folder.resolve("a.properties")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            content: x                    | db.password=made-up~pool=1
            set: {db.password: new}       | db.password=made-up~pool=1
            set: {url: new}               | url=db://ada:made-up@host/shop
            content: x                    | {"apiKey": "made-up", "pool": 1}
            content: x                    | secret: >~  made-up~pool: 1
            content: x                    | password=a\\~made-up~pool=1
            content: x                    | <password>made-up</password>
            content: x                    | -----BEGIN PRIVATE KEY-----~made-up~-----END PRIVATE KEY-----
            """)
    void dryRunShowsSecretsOnlyOnRequest(String step, String before) throws Exception {
        write("a.properties", before.replace('~', '\n'));
        Plan plan = plan("a.properties", step, "", "a");
        String shown = rollouts.preview(plan).toString();
        assertFalse(shown.contains("made-up"), shown);
        assertEquals(step.startsWith("content") && before.contains("pool"), shown.contains("pool"), shown);
        assertHas(rollouts.checkShowingSecrets(plan).toString(), "made-up");
    }

    @Test
    void dryRunShowsWhatDiffersInALongText() throws Exception {
        String comments = "# comment\n".repeat(250);
        assertEquals(
                List.of(Optional.of("line 1: a=1\nline 252: pool=1"), Optional.of("line 1: a=2\nline 252: pool=2")),
                change("a=1\n" + comments + "pool=1", "a=2\n" + comments + "pool=2"));
        assertHas(change("x".repeat(3000) + "old", "x".repeat(3000) + "new").toString(), "xold]", "xnew]");
    }

    private List<Optional<String>> change(String before, String after) throws Exception {
        write("a.conf", before);
        Step.Difference change = rollouts.preview(
                        plan("a.conf", "content: \"" + after.replace("\n", "\\n") + "\"", "", "a"))
                .tasks()
                .getFirst()
                .stages()
                .getFirst()
                .changes()
                .getFirst();
        return List.of(change.before(), change.after());
    }

    @Test
    void dryRunWarnsOfAnEmptyValue() throws Exception {
        write("a.properties", "host=a");
        assertHas(
                rollouts.check(plan("a.properties", "set: {host: '${h}'}", "h: ", "a"))
                        .warnings()
                        .toString(),
                "gets an empty value");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs the links, permissions or sockets of Unix")
    void linkToANewFileSurvivesChangeAndRollback() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("a.properties"), Path.of("new"));
        Rollout rollout = rollouts.submit(plan("a.properties", "set: {a: 2}", "", "a"));
        assertEnds(RolloutState.COMPLETED, rollout);
        assertEquals("a=2\n", Files.readString(folder.resolve("new")));
        rollout.rollBack();
        assertEnds(RolloutState.ROLLED_BACK, rollout);
        assertEquals(List.of(true, false), List.of(Files.isSymbolicLink(link), Files.exists(link)));
    }
}
