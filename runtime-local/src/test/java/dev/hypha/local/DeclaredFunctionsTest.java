package dev.hypha.local;

import static dev.hypha.local.Placing.A;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.Node;
import dev.hypha.core.NodeOptions;
import dev.hypha.core.TaskInfo;
import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredFunction.Needs;
import dev.hypha.spi.internal.Library;
import dev.hypha.testkit.internal.Await;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Permission, slot and listing of a library's function are independent, for a node's own calls and those of others.
@Timeout(60)
public class DeclaredFunctionsTest {
    private static final Semaphore STARTED = new Semaphore(0);
    private static final Semaphore FINISH = new Semaphore(0);
    private static final AtomicInteger RUNS = new AtomicInteger();

    private final LocalRuntime runtime = Placing.client()
            .node("a")
            .options(NodeOptions.DEFAULT.withConcurrency(1))
            .start();

    public static final class Declarations implements Library {
        @Override
        public String section() {
            return "declared";
        }

        @Override
        public List<DeclaredFunction> functions() {
            return List.of(
                    DeclaredFunction.named("declared.guarded").needing(Needs.ADMINISTER),
                    DeclaredFunction.named("declared.unlisted").unlisted(),
                    DeclaredFunction.named("declared.slotless").withoutSlot());
        }
    }

    @DistributedFunction(name = "declared.guarded")
    static int guarded() {
        return hold();
    }

    @DistributedFunction(name = "declared.unlisted")
    static int unlisted() {
        return hold();
    }

    @DistributedFunction(name = "declared.slotless")
    static int slotless() {
        return hold();
    }

    private static int hold() {
        STARTED.release();
        FINISH.acquireUninterruptibly();
        return RUNS.incrementAndGet();
    }

    @AfterEach
    void close() {
        FINISH.release(10);
        runtime.close();
        FINISH.drainPermits();
        STARTED.drainPermits();
    }

    private JoinHandle<Integer> spawn(String from, Call<Integer> call) {
        DistributedRuntime caller = runtime.node(new NodeId(from));
        return caller.spawn(call.on(Placement.onNode(A)));
    }

    private List<String> listed() {
        return runtime.tasks(A).stream()
                .map(task -> task.function() + " " + task.state())
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "client"})
    void eachPropertyHasOnlyItsOwnEffect(String from) throws InterruptedException {
        JoinHandle<Integer> unlisted = spawn(from, DeclaredFunctionsTestCalls.unlisted());
        STARTED.acquire();
        JoinHandle<Integer> slotless = spawn(from, DeclaredFunctionsTestCalls.slotless());
        STARTED.acquire();
        JoinHandle<Integer> guarded = spawn(from, DeclaredFunctionsTestCalls.guarded());
        Await.until(() -> listed().contains("declared.guarded " + TaskInfo.State.QUEUED));
        assertEquals(List.of("declared.guarded QUEUED", "declared.slotless RUNNING"), listed());
        assertFalse(((Node) runtime.node(A))
                .inspection().functions().stream().anyMatch(each -> each.name().equals("declared.unlisted")));

        FINISH.release(3);
        for (JoinHandle<Integer> each : List.of(unlisted, slotless, guarded)) {
            var _ = each.join();
        }
        Await.until(() -> ((Node) runtime.node(A)).inspection().load().slots().taken() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "client"})
    void aCallWithoutASlotStillRunsOnceForItsKey(String from) throws InterruptedException {
        FINISH.release(2);
        Call<Integer> call = DeclaredFunctionsTestCalls.slotless().idempotencyKey("once");
        assertEquals(spawn(from, call).join(), spawn(from, call).join());
    }
}
