package dev.hypha.cli.internal.durable;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.LiveCluster.Said;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class ScheduleCommandsTest {
    private static final String POLICY = """
            rules:
              - {name: all, effect: allow, principals: ["spiffe://shop/client/admin", "spiffe://shop/node/*"], functions: ["*"],
                 permissions: [call, cancel, read-state]}
              - {name: look, effect: allow, principals: ["spiffe://shop/client/viewer"], permissions: [read-state]}
              - {name: stop, effect: allow, principals: ["spiffe://shop/client/stopper"], functions: ["*"], permissions: [cancel]}
            """;
    private static final String FROM = "--from=2016-02-29T01:00+01:00";
    private static final String TO = "--to=2020-02-29T00:00Z";

    @TempDir
    Path folder;

    @DistributedFunction(idempotent = true)
    static String close() {
        return Durable.current().due().toString();
    }

    private static void assertSaid(int code, Said said, String... parts) {
        assertEquals(code, said.code(), said::toString);
        assertHas(said.out() + said.err(), parts);
    }

    private static Said schedule(LiveCluster cluster, String user, String words) throws Exception {
        return cluster.as(user, ("durable schedule " + words).split(" ", -1));
    }

    @Test
    void anOperatorControlsOneScheduleWithTheRightsForItsCalls() throws Exception {
        Path store = folder.resolve("calls.db");
        try (LiveCluster cluster = new LiveCluster(folder, POLICY)) {
            Durable durable = Durable.of(cluster.node("a", "durable: {path: '" + store + "', lease: 1m}"));
            for (String user : List.of("admin", "viewer", "stopper")) {
                cluster.issueClient(user);
            }
            durable.schedule("leap", Cron.of("0 0 29 2 *", ZoneOffset.UTC), ScheduleCommandsTestCalls.close());

            assertSaid(1, schedule(cluster, "viewer", "pause leap"), "HYP-AUTH-001");
            assertSaid(1, schedule(cluster, "viewer", "remove leap"), "HYP-AUTH-001");
            assertSaid(0, schedule(cluster, "stopper", "pause leap -o json"), "\"changed\" : true");
            for (String words : List.of("ls", "resume leap", "trigger leap", "backfill leap " + FROM)) {
                assertSaid(1, schedule(cluster, "stopper", words), "HYP-AUTH-001");
            }
            assertSaid(1, schedule(cluster, "stopper", "pause lap"), "HYP-DUR-041", "none that you may see");
            assertSaid(1, schedule(cluster, "admin", "pause lap"), "'lap'", "one of: leap");
            assertSaid(0, schedule(cluster, "viewer", "ls"), "leap", "paused since");
            assertSaid(0, cluster.run("durable", "status", "--path", store.toString()), "paused since");

            assertSaid(0, schedule(cluster, "admin", "trigger leap -o json"), "\"id\" : \"hypha:schedule/leap/");
            assertSaid(2, schedule(cluster, "admin", "backfill leap --from=yesterday"), "offset", "'yesterday'");
            assertSaid(
                    0,
                    schedule(cluster, "admin", "backfill leap " + FROM + " " + TO),
                    "runs submitted: 2,",
                    "'leap' is paused");
            assertSaid(
                    0,
                    schedule(cluster, "admin", "backfill leap -o json " + FROM),
                    "\"known\" : [ \"hypha:schedule/leap/2016-02-29T00:00:00Z\"");
            assertSaid(0, schedule(cluster, "admin", "resume leap"), "resumed leap");
            assertEquals(
                    "2020-02-29T00:00:00Z",
                    durable.find("hypha:schedule/leap/2020-02-29T00:00:00Z", String.class)
                            .orElseThrow()
                            .join());
            assertSaid(0, schedule(cluster, "viewer", "ls -o json"), "\"pausedSince\" : null");
            assertSaid(0, schedule(cluster, "stopper", "remove leap"), "removed leap");
            assertSaid(0, cluster.run("durable", "schedule", "ls", "--path", store.toString()), "no schedules");
        }
    }
}
