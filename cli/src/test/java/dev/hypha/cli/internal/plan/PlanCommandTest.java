package dev.hypha.cli.internal.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.Terminal;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PlanCommandTest {
    @TempDir
    Path folder;

    private String peer = "";
    private StringWriter err;

    private String plan(int code, String line) {
        StringWriter out = new StringWriter();
        err = new StringWriter();
        assertEquals(code, new Terminal(folder).run("plan " + line + peer, out, err), () -> out + "" + err);
        return out.toString();
    }

    @Test
    void planIsPreviewedFailsIsRetriedAndRolledBack() throws Exception {
        Path file = Files.writeString(
                Files.createDirectory(folder.resolve("acme")).resolve("app.properties"), "pool = 1\n");
        Files.writeString(folder.resolve("plan.yaml"), """
                name: pool
                settings: {version: 1.10, health: none}
                stages:
                  - name: resize
                    steps: [{type: set-configuration, target: "%s/${tenant}/app.properties", set: {pool: 2}}]
                tenants: [acme, {name: globex, wave: 2}, {name: initech, wave: 3}]
                """.formatted(folder));
        assertTrue(plan(0, "submit @plan.yaml --dry-run").contains("      - 1\n      + 2\n"));
        assertTrue(err.toString().contains("warning: HYP-ROLL-008 stages[resize].steps[0]: the folder"), err::toString);
        Path config = Files.writeString(folder.resolve("node.yaml"), """
                listen: tcp://127.0.0.1:0
                coordination: {algorithm: single}
                checkpoint: {store: memory}
                rollout: {drive: true, allow: ["%s"]}
                """.formatted(folder));
        try (ClusterRuntime node = ClusterRuntime.builder()
                .config(ClusterConfig.load(config, Map.of()))
                .start()) {
            peer = " --peer " + node.endpoint().orElseThrow();
            assertEquals(
                    "2",
                    RecordJson.typed(plan(0, "submit @plan.yaml --dry-run -o json"))
                            .at("/tasks/0/stages/0/changes/0/after")
                            .asText());
            assertTrue(plan(1, "submit @plan.yaml").contains("waits for wave 2 (globex: failed)"));
            assertTrue(err.toString().contains("acme #5 task completed"), err::toString);
            plan(1, "resume pool");
            assertTrue(err.toString().contains("only a retry makes it run again"), err::toString);
            plan(0, "pause pool --tenant Initech");
            Files.createDirectory(folder.resolve("globex"));
            assertEquals(
                    "1.10",
                    RecordJson.typed(plan(0, "retry pool -o json"))
                            .at("/tasks/1/lastGoodVersion")
                            .asText());
            assertTrue(plan(0, "ls").contains("1 paused, 2 completed"));
            assertTrue(plan(0, "take-over pool").contains("belongs to hypha:"));
            assertTrue(RecordJson.typed(plan(0, "ls -o json"))
                    .at("/plans/0/owner")
                    .asText()
                    .startsWith("hypha:"));
            plan(1, "resume pool");
            plan(0, "cancel pool");
            Files.writeString(file, "pool=3\n");
            assertTrue(plan(1, "rollback pool").contains("HYP-ROLL-004"));
            plan(0, "rollback pool --overwrite");
            assertEquals("pool = 1\n", Files.readString(file));
            assertTrue(Files.notExists(folder.resolve("globex/app.properties")));
            assertEquals(
                    "task_rolled_back",
                    RecordJson.typed(plan(0, "events pool -o json")
                                    .lines()
                                    .toList()
                                    .getLast())
                            .get("kind")
                            .asText());
            plan(0, "forget pool");
            plan(1, "status pool");
            skipAndApprove();
        }
    }

    private void skipAndApprove() throws Exception {
        Files.writeString(folder.resolve("gated.yaml"), """
                name: gated
                settings: {health: none}
                stages:
                  - name: rotate
                    steps: [{type: set-configuration, target: "%s/${tenant}/app.properties", set: {password: made-up}}]
                tenants: [initech, {name: acme, wave: 2}]
                waves: [{wave: 2, approval: true}]
                """.formatted(folder));
        String dryRun = plan(0, "submit @gated.yaml --dry-run");
        assertTrue(dryRun.contains("wave 2 waits for an approval") && !dryRun.contains("made-up"), dryRun);
        assertTrue(plan(0, "submit @gated.yaml --dry-run --show-secrets").contains("made-up"));
        plan(1, "submit @gated.yaml");
        assertEquals(
                1, err.toString().split("warning: HYP-ROLL-008 [^\n]*the folder of", -1).length - 1, err::toString);
        plan(2, "skip gated");
        assertTrue(plan(0, "skip gated --tenant initech").contains("Start wave 2 with 'hypha plan approve gated-"));
        assertEquals(
                1,
                RecordJson.typed(plan(0, "approve gated -o json"))
                        .at("/plan/tasks/completed")
                        .asInt());
        assertTrue(plan(0, "events gated --whole-plan").contains("#3 plan paused: tasks=1 queued, 1 skipped"));
    }
}
