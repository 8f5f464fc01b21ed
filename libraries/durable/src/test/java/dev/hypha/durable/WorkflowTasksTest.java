package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.RetryPolicy;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.EndedQuery;
import dev.hypha.core.EndedTask;
import dev.hypha.core.EndedTasks;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.TaskInfo;
import dev.hypha.core.TaskQuery;
import dev.hypha.testkit.internal.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// How the runs of durable calls appear among the tasks of their node.
@Timeout(180)
class WorkflowTasksTest {
    private static final EndedQuery ALL = new EndedQuery("", "", List.of(), 100);

    private final Scripts scripts = new Scripts();

    @TempDir
    Path folder;

    private ClusterRuntime node;
    private Durable durable;

    private void start(long waitingBytes) throws Exception {
        node = ClusterRuntime.builder()
                .listen("tcp://127.0.0.1:0")
                .functions(new ScriptsCatalogue())
                .bind(Scripts.class, scripts)
                .start();
        DataSource store = TestDatabase.sqlite(folder.resolve("calls.db")).source();
        durable = Durable.start(
                node,
                DurableOptions.dataSource(store).waitingBytes(waitingBytes).lease(Duration.ofHours(1)));
        scripts.define("refund", () -> WithWorkers.signal("approval"));
    }

    @AfterEach
    void stop() {
        node.kill();
    }

    private FunctionActivity activity() {
        return node.inspection().activity().functions().getOrDefault("test.repeatable", FunctionActivity.NONE);
    }

    private List<TaskInfo> tasks() {
        return node.inspection().tasks(TaskQuery.ALL).tasks();
    }

    @Test
    void aDurableWaitIsNoRunningTime() throws Exception {
        start(Long.MAX_VALUE);
        Submitted<String> refund = durable.submit("refund/1", ScriptsCalls.repeatable("refund"));
        Await.until(() -> tasks().stream()
                .flatMap(task -> node.inspection().explain(task.id()).state().stream())
                .anyMatch(why -> why.startsWith("its durable call awaits the signal 'approval'")));
        Duration wait = Duration.ofMillis(200);
        Duration later = tasks().getFirst().times().age().plus(wait.multipliedBy(2));
        Await.until(() -> tasks().getFirst().times().age().compareTo(later) > 0);
        Thread.sleep(wait.multipliedBy(2)); // an age jumps when the node's clock ticks late, but a wait does not

        assertEquals(Duration.ZERO, activity().longestRun());
        durable.signal("refund/1", "approval", "yes");
        assertEquals("yes", refund.join());
        Duration whole = node.inspection().ended(ALL).tasks().getFirst().times().age();
        Duration own = activity().ended().usual().orElseThrow();
        assertTrue(own.plus(wait).compareTo(whole) < 0, own + " of " + whole);
    }

    @Test
    void aRunThatLeavesMemoryIsSuspendedAndHasNotFailed() throws Exception {
        start(0);
        scripts.define("first", () -> durable.continueAsNew(ScriptsCalls.repeatable("refund")));
        var _ = durable.submit("refund/1", ScriptsCalls.repeatable("first"));

        EndedTasks runs = Await.value(() -> node.inspection().ended(ALL), ended -> ended.total() >= 2);
        assertTrue(runs.tasks().stream().allMatch(EndedTask::isSuspended), runs::toString);
        assertEquals(0, activity().ended().failed());
        assertEquals(0, node.inspection().failures().calls(ALL).calls().total());
    }

    @Test
    void onlyTheStoreKnowsWhetherADurableCallHasFailedForGood() throws Exception {
        start(Long.MAX_VALUE);
        scripts.define("broken", () -> {
            throw new IllegalStateException("it is broken");
        });
        Submitted<String> failing = durable.submit(
                "import", ScriptsCalls.repeatable("broken").retrying(new RetryPolicy(3, Duration.ZERO, Duration.ZERO)));

        var _ = failing.outcome();
        assertEquals(0, node.inspection().failures().calls(ALL).calls().total());
        assertEquals(3, activity().ended().failedRecently());
    }
}
