package dev.hypha.samples.dev;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The whole REST API by `curl`, and whether the documents agree with it.
@Timeout(300)
@ExtendWith(SampleJvms.class)
@Tag("process")
class RestTest {
    private static final Path PAGE = Checkout.file("docs/rest-api.md");

    private static DevProcess dev;
    private static Curl curl;
    private static Path module;

    @BeforeAll
    static void start(@TempDir Path temporary) throws Exception {
        module = Files.copy(DevProcess.MODULES.resolve("words-wat.wasm"), temporary.resolve("words.wasm"));
        Path alerts = Files.writeString(
                temporary.resolve("alerts.yaml"),
                "period: 1s\nthresholds: [{name: idle, metric: queue, node: worker-1, below: 100, for: 0s}]");
        dev = DevProcess.start(
                temporary, "--no-load", "--nodes", "2", "--unit", module.toString(), "--alerts", alerts.toString());
        curl = new Curl(dev.address());
    }

    /// It says why a worker has ended, and so belongs to the log of a failed test.
    @AfterEach
    void printOutput() {
        System.out.println(dev.jvm().output());
    }

    @AfterAll
    static void stop() {
        dev.close();
    }

    @Test
    void theShippedOpenApiFileIsThatOfTheServer() throws Exception {
        JsonNode served = curl.unchecked(200, "GET", "/openapi.json");
        DefaultPrettyPrinter style = new DefaultPrettyPrinter(
                Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER));
        Path actual = Files.writeString(
                Path.of("target", "openapi.json"), Curl.JSON.writer(style).writeValueAsString(served) + "\n");

        assertTrue(
                served.equals(Curl.JSON.readTree(Curl.SHIPPED.toFile())),
                "if the change is intended, copy samples/" + actual + " to docs");
    }

    @Test
    void theManualListsExactlyTheRoutesAndTheirParameters() throws Exception {
        JsonNode paths = Curl.JSON.readTree(Curl.SHIPPED.toFile()).get("paths");
        Set<String> listed = new TreeSet<>();
        Pattern.compile("(?m)^\\| `(GET|POST) (\\S+)` \\|([^|]*)\\|")
                .matcher(Files.readString(PAGE))
                .results()
                .forEach(row -> {
                    listed.add(row.group(1) + " " + row.group(2));
                    String parameters = paths.path(row.group(2))
                            .path(row.group(1).toLowerCase(Locale.ROOT))
                            .path("parameters")
                            .valueStream()
                            .filter(each -> each.get("in").asText().equals("query"))
                            .map(each -> each.get("name").asText())
                            .collect(Collectors.joining(", "));
                    assertEquals(parameters, row.group(3).strip(), row.group());
                });

        assertEquals(curl.described(), listed);
    }

    @Test
    void everyRouteWorksAndItsAnswerFitsTheFile() throws Exception {
        curl.await("/overview", it -> it.get("nodesAnswering").asInt() == 2);
        assertEquals("dev", curl.get("/session").get("cluster").asText());
        exampleOfTheManual();
        tasks();
        jobs();
        streams();
        curl.await("/coordination", it -> it.at("/groups/0/leader").asText().equals("worker-1"));
        assertEquals(0, curl.get("/locks?name=shop").get("total").asInt());
        registers();
        plans();
        durableCalls();
        schedules();
        units();
        alerts();
        sql();
        forcedRelease();
        nodes();

        assertEquals(0, curl.get("/failed-calls?name=none").get("total").asInt());
        assertEquals(0, curl.get("/batches").get("batches").size());
        curl.expect(404, "GET", "/batches/1");

        Set<String> unused = new TreeSet<>(curl.described());
        unused.removeAll(curl.used());
        assertEquals(Set.of("GET /batches/{id}"), unused, "only hypha run has batches; see BatchConsoleTest");
    }

    private static void exampleOfTheManual() throws Exception {
        String script = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        ProcessBuilder shell = new ProcessBuilder(
                        "sh",
                        "-ec",
                        script.replace("127.0.0.1:7100", dev.address().getAuthority()))
                .directory(Checkout.rootFor("samples/jobs").toFile());
        shell.environment().putAll(Map.of("TOKEN", dev.address().getFragment().replace("token=", ""), "no_proxy", "*"));

        List<String> answers = DevProcess.output(shell).lines().toList();

        assertFalse(answers.toString().contains("HYP-API"), answers::toString);
        String task =
                "/tasks/" + Curl.JSON.readTree(answers.getFirst()).get("id").asText();
        assertEquals(
                "parcel-42",
                curl.await(task, it -> it.hasNonNull("outcome")).get("result").asText());
    }

    private static void registers() throws Exception {
        String put = "/registers/shop/put";
        String apples = "{\"key\": \"stock/apples\", \"json\": \"9007199254740993\", \"ifRevision\": 0}";
        long revision = curl.post(put, "--json", apples).get("revision").asLong();
        curl.expect(409, "POST", put, "--json", apples);
        curl.expect(400, "POST", put, "--json", "{\"key\": \"a\", \"json\": \"{\"}");
        curl.expect(400, "POST", put, "--json", "{\"key\": \"a\", \"json\": \"1\", \"ttlSeconds\": 0.1}");
        curl.post(put, "--json", "{\"key\": \"stock/pears\", \"json\": \"1\", \"ttlSeconds\": 3600}");
        assertEquals(
                "9007199254740993",
                curl.get("/registers/shop?key=stock/apples")
                        .at("/registers/0/json")
                        .asText());
        assertEquals(
                2,
                curl.get("/registers/shop?prefix=stock/&limit=1").get("total").asInt());
        assertTrue(curl.get("/spaces").findValuesAsText("space").contains("shop"));
        curl.post("/registers/shop/delete", "--json", "{\"key\": \"stock/apples\", \"ifRevision\": " + revision + "}");
        curl.expect(400, "POST", "/registers/shop/delete-prefix", "--json", "{}");
        assertEquals(
                1,
                curl.post("/registers/shop/delete-prefix", "--json", "{\"prefix\": \"stock/\"}")
                        .get("registers")
                        .asInt());
    }

    private static void units() throws Exception {
        dev.jvm().await("words:1 is active");
        String count = "{\"module\": \"words\", \"export\": \"count\", \"input\": \"to be or\"}";
        assertEquals("3", curl.post("/wasm", "--json", count).get("output").asText());
        assertTrue(curl.post("/wasm", "--json", count.replace("count", "add"))
                .get("failure")
                .asText()
                .contains("HYP-UNIT-002"));
        Files.write(module, Files.readAllBytes(DevProcess.MODULES.resolve("words-c.wasm")));
        dev.jvm().await("words:2 is active");
        curl.await("/units", it -> it.findValuesAsText("version").equals(List.of("words:2")));
        assertTrue(curl.get("/values").get("copies").isEmpty());
        assertTrue(curl.get("/processes")
                .get("nodes")
                .get("worker-1")
                .get("children")
                .isEmpty());
        assertTrue(curl.get("/ledgers").get("ledgers").isEmpty());
    }

    private static void sql() throws Exception {
        JsonNode answer = curl.post("/sql", "--json", """
                {"query": "select name, 9007199254740993 from nodes where name like ? order by 1", "parameters": ["worker-%"], "limit": 1}""");
        assertEquals("[[\"worker-1\",\"9007199254740993\"]] true", answer.get("rows") + " " + answer.get("truncated"));
        assertTrue(curl.expect(400, "POST", "/sql", "--json", "{\"query\": \"from node\"}")
                .get("message")
                .asText()
                .contains("did you mean nodes?"));

        Set<String> filled = new TreeSet<>();
        for (JsonNode table : queried("select name from tables")) {
            if (!queried("from " + table.get(0).asText()).isEmpty()) {
                filled.add(table.get(0).asText());
            }
        }
        assertTrue(
                filled.containsAll(Set.of(
                        "jobs",
                        "streams",
                        "checkpoints",
                        "durable_calls",
                        "units",
                        "locks",
                        "alerts",
                        "events",
                        "metrics")),
                filled::toString);
        List<String> examples = Pattern.compile("(?s)```sql\n(.*?)```")
                .matcher(Files.readString(Checkout.file("docs/sql.md")))
                .results()
                .limit(1)
                .flatMap(block -> Stream.of(block.group(1).strip().split(";")))
                .toList();
        assertEquals(10, examples.size());
        for (String each : examples) {
            var _ = queried(each);
        }

        FutureTask<JsonNode> endless = new FutureTask<>(() -> curl.unchecked(
                409,
                "POST",
                "/sql",
                "--json",
                "{\"id\": \"mine\", \"query\": \"select sum(hash(range)) from range(1000000000000)\"}"));
        Thread.ofVirtual().start(endless);
        curl.await("/sql/running", it -> it.at("/queries/0/message").asText().equals("computing"));
        curl.post("/sql/cancel", "--json", "{\"id\": \"mine\"}");
        assertTrue(endless.get().get("message").asText().contains("cancelled"));
    }

    private static JsonNode queried(String query) throws Exception {
        return curl.post(
                        "/sql",
                        "--json",
                        Curl.JSON
                                .createObjectNode()
                                .put("query", query)
                                .put("strict", true)
                                .toString())
                .get("rows");
    }

    private static void alerts() throws Exception {
        curl.post("/dev/workers/worker-2/slow?factor=1");
        curl.expect(404, "POST", "/dev/workers/worker-9/slow");
        String silence = curl.post("/silences", "--json", "{\"rule\": \"idle\", \"forSeconds\": 600}")
                .get("id")
                .asText();
        JsonNode idle = curl.await(
                "/alerts?state=open&node=worker-1",
                it -> it.findValuesAsText("rule").contains("idle"));
        assertTrue(curl.get("/alerts/" + idle.at("/alerts/0/id").asText()).has("points"));
        assertEquals(silence, curl.get("/silences").at("/silences/0/id").asText());
        curl.post("/silences/" + silence + "/end");
    }

    private static void forcedRelease() throws Exception {
        JsonNode held =
                curl.await("/locks?name=rollout/driver", it -> it.get("total").asInt() == 1);
        String release = "{\"name\": \"rollout/driver\", \"token\": " + held.at("/locks/0/token") + "}";
        curl.post("/lock-release", "--json", release);
        curl.expect(409, "POST", "/lock-release", "--json", release);
    }

    private static void tasks() throws Exception {
        String[] hanging = {
            "-H",
            "Idempotency-Key: 1",
            "-d",
            "{\"function\": \"dev.hypha.samples.dev.Shop.checkout\", \"arguments\": [1], \"timeoutSeconds\": 900}"
        };
        String id = curl.post("/tasks", hanging).get("id").asText();
        String task = "/tasks/" + id;
        assertEquals(id, curl.post("/tasks", hanging).get("id").asText());
        String child = curl.await(
                        "/tasks?function=reserve&state=running",
                        it -> it.get("total").asInt() == 1)
                .at("/tasks/0/id")
                .asText();

        JsonNode waiting = curl.await(task, it -> it.get("state").asText().equals("waiting"));
        assertEquals(1, waiting.at("/children/succeeded").asInt());
        JsonNode tree = curl.await(task + "/tree", it -> it.get("unanswered").isEmpty());
        assertEquals(child, tree.get("deepestRunning").asText());
        assertTrue(curl.get("/tasks/" + child + "/stack").toString().contains("Shop.reserve"));
        assertFalse(curl.get(task + "/explain").at("/placement/verdicts").isEmpty());
        assertEquals(
                "order 1 is paid with 1730 cents",
                curl.get(task + "/logs").at("/lines/0/text").asText());
        assertTrue(curl.get("/functions").toString().contains("[{\"name\":\"order\",\"type\":\"int\"}]"));
        curl.await(
                "/metrics?function=reserve&seconds=1",
                it -> it.at("/points/0/running").asInt() == 1);

        curl.post(task + "/cancel");
        assertEquals(
                "cancelled",
                curl.await(task + "?waitSeconds=8", it -> it.hasNonNull("outcome"))
                        .get("outcome")
                        .asText());
        curl.await("/ended-tasks?outcome=cancelled", it -> it.get("total").asInt() == 3);
        assertTrue(
                curl.get("/timeline?function=Shop").findValuesAsText("outcome").contains("cancelled"));
        curl.expect(409, "POST", task + "/cancel");
        assertEquals(3, curl.get("/events?subject=tasks/" + id).get("events").size());
    }

    private static void jobs() throws Exception {
        String file = curl.get("/dev")
                .get("job")
                .asText()
                .replace("iterations: 20000", "iterations: 20000000")
                .replace("scale: 17", "scale: 8");
        curl.expect(404, "GET", "/jobs/ranks");
        curl.post("/job-master");
        assertEquals(
                "load",
                curl.post("/job-check", "--data-binary", file)
                        .at("/stages/0/name")
                        .asText());
        assertTrue(curl.expect(400, "POST", "/jobs", "--data-binary", file.replace("scale", "skale"))
                .toString()
                .contains("skale"));
        assertTrue(curl.expect(400, "POST", "/job-check", "--data-binary", "name: " + "[".repeat(20_000))
                .toString()
                .contains("nested too deeply"));
        String[] keyed = {"-H", "Idempotency-Key: 1", "--data-binary", file};
        String job = "/jobs/" + curl.post("/jobs", keyed).get("id").asText();
        assertEquals(job, "/jobs/" + curl.post("/jobs", keyed).get("id").asText());

        curl.await(job + "/metrics", it -> it.get("points").size() > 1);
        assertTrue(curl.get("/job-workers").toString().contains("ranks"));
        curl.post("/jobs/ranks/pause");
        curl.await(job, it -> it.at("/progress/phase").asText().equals("paused"));
        assertTrue(curl.get(job + "/explain").get("crash").asText().contains("repeat 0 supersteps"));
        assertTrue(curl.get(job + "/events").findValuesAsText("kind").containsAll(List.of("start", "checkpoint")));
        assertTrue(curl.get(job + "/logs").at("/lines/0").asText().endsWith("submitted"));
        assertTrue(curl.get("/overview").toString().contains("The job ranks is paused"));
        assertEquals("running", curl.post(job + "/resume").get("state").asText());
        assertTrue(curl.post(job + "/take-over").hasNonNull("owner"));
        curl.post(job + "/cancel");
        curl.await("/jobs?state=cancelled&name=RANK", it -> it.get("total").asInt() == 1);
        curl.expect(409, "POST", job + "/pause");

        String brief = "/jobs/"
                + curl.post("/jobs", "--data-binary", file.replace("20000000", "3"))
                        .get("id")
                        .asText();
        assertEquals(
                3,
                curl.await(brief, it -> it.hasNonNull("result"))
                        .at("/progress/superstep")
                        .asInt());
    }

    private static void streams() throws Exception {
        String file = curl.get("/dev").get("stream").asText();
        curl.expect(404, "GET", "/streams/shop-traffic");
        assertEquals(
                "stream",
                curl.post("/job-kind", "--data-binary", file).get("kind").asText());
        assertTrue(curl.expect(400, "POST", "/job-check", "--data-binary", "name: " + "[".repeat(20_000))
                .toString()
                .contains("nested too deeply"));
        String[] keyed = {"-H", "Idempotency-Key: 1", "--data-binary", file};
        String job = "/streams/" + curl.post("/streams", keyed).get("id").asText();
        assertEquals(job, "/streams/" + curl.post("/streams", keyed).get("id").asText());
        curl.expect(409, "POST", "/streams", "--data-binary", file);

        curl.await(job, it -> it.at("/progress/events").asLong() > 0);
        curl.post("/streams/shop-traffic/pause");
        JsonNode paused =
                curl.await(job, it -> it.at("/progress/phase").asText().equals("paused"));
        assertEquals(
                paused.at("/progress/checkpoint"),
                curl.post(job + "/savepoints", "-d", "{\"name\": \"kept\"}").get("checkpoint"));
        assertEquals("kept", curl.get(job + "/savepoints").at("/savepoints/0").asText());
        assertTrue(curl.post(job + "/savepoints/kept/delete").get("savepoints").isEmpty());
        assertEquals(
                "fits",
                curl.post("/stream-check", "--data-binary", file)
                        .at("/states/0/verdict")
                        .asText());
        assertTrue(curl.get(job + "/logs").at("/lines/0").asText().endsWith("submitted"));
        curl.post(job + "/resume", "-d", "{\"workers\": 2, \"resetEventTime\": true}");
        curl.await(job, it -> it.get("workers").size() == 2);
        assertTrue(curl.post(job + "/take-over").hasNonNull("owner"));
        curl.post(job + "/cancel");
        curl.await("/streams?state=cancelled&name=SHOP", it -> it.get("total").asInt() == 1);
        curl.expect(409, "POST", job + "/pause");
    }

    private static void plans() throws Exception {
        String file = """
                name: rest
                settings: {version: 2, health.instances: []}
                stages: [{name: set, steps: [{type: set-configuration, target: "${folder}/${tenant}.json", set: {on: true}}]}]
                tenants: [{name: good, settings: {health: none}}, {name: bad, wave: 2}, {name: late, wave: 3}]
                waves: [{wave: 3, approval: true}]
                """;
        assertEquals(
                "true",
                curl.post("/plan-check", "--data-binary", file)
                        .at("/tasks/0/stages/0/changes/0/after")
                        .asText());
        String secret = file.replace("on: true", "password: made-up");
        assertEquals(
                List.of(false, true),
                List.of(
                        curl.post("/plan-check", "--data-binary", secret)
                                .toString()
                                .contains("made-up"),
                        curl.post("/plan-check?show=secrets", "--data-binary", secret)
                                .toString()
                                .contains("made-up")));
        assertTrue(curl.expect(400, "POST", "/plans", "--data-binary", file.replace("${folder}", "/elsewhere"))
                .toString()
                .contains("rollout.allow"));
        assertTrue(curl.expect(400, "POST", "/job-check", "--data-binary", "name: " + "[".repeat(20_000))
                .toString()
                .contains("nested too deeply"));
        String[] keyed = {"-H", "Idempotency-Key: 1", "--data-binary", file};
        String plan = "/plans/" + curl.post("/plans", keyed).get("id").asText();
        assertEquals(plan, "/plans/" + curl.post("/plans", keyed).get("id").asText());
        curl.await("/overview", it -> it.toString().contains("The plan rest waits for an order"));
        assertEquals("bad", curl.get(plan + "?limit=1").at("/tasks/0/tenant").asText());
        assertEquals("[\"late\"]", curl.post(plan + "/pause").get("tenants").toString());
        curl.post(plan + "/resume");
        curl.expect(409, "POST", plan + "/resume");
        long before = curl.get(plan + "/events").get("next").asLong();
        curl.post(plan + "/retry", "-d", "{\"afresh\": true}");
        assertEquals(
                "task_retried",
                curl.get(plan + "/events?after=" + before).at("/events/0/kind").asText());
        curl.await(plan, it -> it.at("/plan/state").asText().equals("failed"));
        curl.expect(409, "POST", plan + "/approve");
        curl.post(plan + "/skip", "-d", "{\"tenants\": [\"bad\"]}");
        curl.await(plan + "/plan-events", it -> it.toString().contains("awaitsApproval"));
        curl.post(plan + "/pause");
        assertEquals("[\"late\"]", curl.post(plan + "/approve").get("tenants").toString());
        curl.post(plan + "/cancel", "-d", "{\"tenants\": [\"late\"]}");
        curl.post(plan + "/rollback");
        curl.await("/plans", it -> it.at("/plans/0/state").asText().equals("rolled_back"));
        assertEquals(1, queried("from plans where tenants > 0").size());
        assertTrue(curl.post(plan + "/take-over").hasNonNull("owner"));
        curl.post(plan + "/forget");
        curl.expect(404, "GET", plan);
    }

    private static void durableCalls() throws Exception {
        for (int order : List.of(12, 13)) {
            curl.post(
                    "/tasks",
                    "-d",
                    "{\"function\": \"dev.hypha.samples.dev.Refunds.request\", \"arguments\": {\"order\": " + order
                            + "}}");
        }
        String failed = "{\"id\": \"refund/13\"}";
        curl.await(
                "/durable/calls?state=failed&prefix=refund/",
                it -> it.at("/calls/0/id").asText().equals("refund/13"));
        curl.await("/overview", it -> it.toString().contains("1 durable call failed"));
        assertTrue(curl.get("/durable/call?id=refund%2F13")
                .at("/failure/message")
                .asText()
                .contains("invoice"));
        curl.expect(404, "GET", "/durable/call?id=refund/14");
        curl.post("/durable/pause", "-d", "{\"function\": \"*\"}");
        curl.expect(400, "GET", "/durable/calls?since=yesterday");
        forAllFailed("cancel", "state=failed&failure=invoice&since=2020-01-01T00:00%2B02:00");
        forAllFailed("retry", "state=cancelled&prefix=refund/13");
        curl.post("/durable/cancel", "-d", failed);
        assertHas(curl.post("/durable/values", "-d", failed).get("arguments").asText(), "\"order\":13");
        curl.post("/durable/take-over", "-d", failed);
        curl.post("/durable/retry", "-d", failed);
        assertEquals("[\"*\"]", curl.get("/durable").get("paused").toString());
        curl.expect(409, "POST", "/durable/delete", "-d", failed);
        assertTrue(curl.post("/durable/cancel", "-d", failed).get("changed").asBoolean());
        curl.post("/durable/resume", "-d", "{\"function\": \"*\"}");
        curl.await(
                "/durable/call?id=refund/13",
                it -> it.at("/status/state").asText().equals("cancelled"));
        curl.post("/durable/delete", "-d", failed);

        curl.await("/durable/calls?prefix=refund/12", it -> it.get("calls").size() == 1);
        String message = "{\"id\": \"refund/12\", \"topic\": \"notes\", \"key\": \"1\", \"json\": \"7\"}";
        assertTrue(curl.post("/durable/send", "-d", message).get("changed").asBoolean());
        curl.expect(404, "POST", "/durable/send", "-d", message.replace("refund/12", "refund/12 "));
        String signal = "{\"id\": \"refund/12\", \"name\": \"approved\", \"json\": \"true\"}";
        curl.expect(400, "POST", "/durable/signal", "-d", signal.replace("true", "yes"));
        assertTrue(curl.post("/durable/signal", "-d", signal).get("changed").asBoolean());
        curl.await(
                "/durable/call?id=refund/12",
                it -> it.at("/status/state").asText().equals("succeeded"));
        assertHas(curl.get("/durable/timeline?id=refund/12").toString(), "approved", "received");
        assertEquals(
                "1011",
                curl.get("/durable/call?id=refund/12").at("/published/cents").asText());
    }

    /// Gives an order for the one call of a filter, and repeats it.
    private static void forAllFailed(String order, String filter) throws Exception {
        curl.expect(400, "POST", "/durable/selection?order=" + order, "-d", "{\"state\": \"failed\"}");
        JsonNode found = curl.post("/durable/selection?order=" + order + "&" + filter, "-d", "");
        String body = "{\"selection\": " + found.get("selection") + "}";
        assertEquals(
                1,
                curl.post("/durable/" + order + "-all", "-d", body).get("done").asInt());
        assertEquals(
                1,
                curl.post("/durable/" + order + "-all", "-d", body)
                        .get("skipped")
                        .asInt());
    }

    private static void schedules() throws Exception {
        dev.defineSchedule();
        String leap = "{\"name\": \"leap\"}";
        assertHas(
                curl.expect(404, "POST", "/durable/schedule/pause", "-d", "{\"name\": \"lap\"}")
                        .toString(),
                "one of: leap");
        assertTrue(
                curl.post("/durable/schedule/pause", "-d", leap).get("changed").asBoolean());
        assertTrue(curl.get("/durable").at("/schedules/0/pausedSince").isTextual());
        assertHas(curl.post("/durable/schedule/trigger", "-d", leap).get("id").asText(), "hypha:schedule/leap/");
        String range =
                "{\"name\": \"leap\", \"from\": \"2016-01-01T00:00:00Z\", \"to\": \"2021-01-01T00:00:00+01:00\"}";
        curl.expect(400, "POST", "/durable/schedule/backfill", "-d", range.replace("2016", "2022"));
        curl.expect(400, "POST", "/durable/schedule/backfill", "-d", range.replace("2016-01-01T", "at "));
        assertEquals(
                2,
                curl.post("/durable/schedule/backfill", "-d", range)
                        .get("submitted")
                        .size());
        curl.post("/durable/schedule/resume", "-d", leap);
        curl.await(
                "/durable/calls?state=succeeded&prefix=hypha:schedule/leap/",
                it -> it.get("calls").size() == 3);
        curl.post("/durable/schedule/take-over", "-d", leap);
        curl.post("/durable/schedule/remove", "-d", leap);
        assertEquals(0, curl.get("/durable").get("schedules").size());
    }

    private static void nodes() throws Exception {
        String node = "/nodes/worker-2";
        assertEquals(
                "worker-2",
                curl.get("/connections?node=worker-2").at("/connections/0/node").asText());
        JsonNode workers = curl.get("/nodes");
        assertTrue(workers.at("/nodes/0/application/code").isTextual(), workers::toString);
        assertEquals(workers.at("/nodes/0/application"), workers.at("/nodes/1/application"));
        assertEquals(1, curl.post(node + "/cordon").get("taints").size());
        assertEquals(0, curl.post(node + "/uncordon").get("taints").size());
        assertEquals(
                "eu",
                curl.post(node + "/labels", "-d", "{\"changes\": [\"zone=eu\"]}")
                        .at("/labels/zone")
                        .asText());
        assertEquals(
                1,
                curl.post(node + "/taints", "-d", "{\"changes\": [\"spot:NoSchedule\"]}")
                        .get("taints")
                        .size());
        curl.post(node + "/drain?withinSeconds=5");
        curl.await("/nodes", it -> it.at("/nodes/0/state").asText().equals("left"));
        assertFalse(
                curl.post("/dev/workers/worker-2/kill").at("/workers/1/alive").asBoolean());
        curl.post("/dev/workers/worker-2/start");
        curl.await("/overview", it -> it.get("nodesAnswering").asInt() == 2);
    }
}
