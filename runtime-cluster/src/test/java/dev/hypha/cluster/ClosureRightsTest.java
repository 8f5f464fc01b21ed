package dev.hypha.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyAuthorizer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a function spawns from its stages and from the runtime's executor needs the rights of its callers.
@Timeout(60)
class ClosureRightsTest {
    private static final String WEB = "spiffe://policy/client/web";
    private static final PolicyAuthorizer RULES = new PolicyAuthorizer(Policy.NOTHING, PolicyAuthorizer.Mode.ENFORCE);
    private static final Semaphore ATTACHED = new Semaphore(0);

    private static ClusterRuntime worker;
    private static ClusterRuntime web;

    enum Style {
        DEPENDENT,
        ASYNC_DEPENDENT,
        SECOND_STAGE,
        EXECUTOR
    }

    @DistributedFunction
    static int untilAttached() throws InterruptedException {
        ATTACHED.acquire();
        return 0;
    }

    /// Returns whether a call of `add` has run.
    @DistributedFunction
    static boolean adds(Style style) throws InterruptedException, ExecutionException {
        DistributedRuntime runtime = TaskContext.current().runtime();
        Supplier<JoinHandle<Integer>> add = () -> runtime.spawn(TasksCalls.add(1, 2));
        Supplier<CompletionStage<Integer>> stage =
                () -> runtime.spawn(ClosureRightsTestCalls.untilAttached()).asStage();
        try (ExecutorService executor = runtime.executor()) {
            CompletionStage<JoinHandle<Integer>> spawned = switch (style) {
                case DEPENDENT -> stage.get().thenApply(_ -> add.get());
                case ASYNC_DEPENDENT -> stage.get().thenApply(it -> it).thenApplyAsync(_ -> add.get());
                case SECOND_STAGE ->
                    stage.get().thenCompose(_ -> {
                        CompletionStage<JoinHandle<Integer>> second =
                                stage.get().thenApply(_ -> add.get());
                        ATTACHED.release();
                        return second;
                    });
                case EXECUTOR -> CompletableFuture.supplyAsync(add, executor);
            };
            ATTACHED.release(style == Style.EXECUTOR ? 0 : 1);
            return spawned.toCompletableFuture().get().outcome() instanceof Outcome.Success;
        }
    }

    @BeforeAll
    static void start() {
        worker = ClusterRuntime.builder()
                .cluster("policy")
                .security(Named.node("a"))
                .authorizer(RULES)
                .listen("tcp://127.0.0.1:0")
                .start();
        web = ClusterRuntime.builder()
                .cluster("policy")
                .security(Named.client("web"))
                .client()
                .peers(worker.endpoint().orElseThrow().toString())
                .start();
    }

    @AfterAll
    static void stop() {
        web.kill();
        worker.kill();
    }

    private static boolean addsUnder(Policy.Builder policy, Style style) throws InterruptedException {
        RULES.replace(policy.allow(
                        "own", rule -> rule.principals(WEB).functions(ClosureRightsTest.class.getName() + ".*"))
                .build());
        return web.spawn(ClosureRightsTestCalls.adds(style)).join();
    }

    @ParameterizedTest
    @EnumSource
    void onlyAPolicyWithoutAVersionAndWithoutADenialLetsItActAsTheNode(Style style) throws InterruptedException {
        String add = TasksCalls.ADD.name();

        assertFalse(addsUnder(Policy.builder().version(2), style));
        assertTrue(addsUnder(
                Policy.builder()
                        .version(2)
                        .allow("add", rule -> rule.principals(WEB).functions(add)),
                style));
        assertFalse(addsUnder(
                Policy.builder().deny("add", rule -> rule.principals(WEB).functions(add)), style));
        assertTrue(addsUnder(Policy.builder(), style));
    }
}
