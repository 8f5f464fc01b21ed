package dev.hypha.cluster;

import static dev.hypha.testkit.TenantPropagator.TENANT;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.JoinScope;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.TenantPropagator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A value of the caller's thread reaches the functions of its calls.
@Timeout(120)
class ContextPropagatorTest {
    private static final AtomicInteger RUNS = new AtomicInteger();

    /// The tenants of a chain of calls.
    @DistributedFunction(idempotent = true)
    static List<String> tenants(int below) throws InterruptedException {
        RUNS.incrementAndGet();
        List<String> all = new ArrayList<>(List.of(TenantPropagator.current()));
        if (below > 0) {
            all.addAll(TaskContext.current()
                    .runtime()
                    .spawn(ContextPropagatorTestCalls.tenants(below - 1))
                    .join());
        }
        return all;
    }

    private static ClusterRuntimeBuilder worker() {
        return ClusterRuntime.builder().node("worker").listen("tcp://127.0.0.1:0");
    }

    private static ClusterRuntime clientOf(ClusterRuntime worker) {
        return ClusterRuntime.builder()
                .client()
                .peers(worker.endpoint().orElseThrow().toString())
                .propagating(new TenantPropagator())
                .start();
    }

    private static <R> JoinHandle<R> spawnAs(String tenant, DistributedRuntime runtime, Call<R> call) {
        return ScopedValue.where(TENANT, tenant).call(() -> runtime.spawn(call));
    }

    @Test
    void itReachesCallsAndTheirChildrenHereAndThere() throws Exception {
        String whole = "line\nbreak " + "ü".repeat(16_000);
        try (ClusterRuntime worker =
                        worker().propagating(new TenantPropagator()).start();
                ClusterRuntime client = clientOf(worker)) {
            for (ClusterRuntime caller : List.of(worker, client)) {
                assertEquals(
                        List.of(whole, whole),
                        spawnAs(whole, caller, ContextPropagatorTestCalls.tenants(1))
                                .join());
                assertEquals(
                        List.of("nobody"),
                        caller.spawn(ContextPropagatorTestCalls.tenants(0)).join());
                assertHas(
                        assertThrows(
                                IllegalArgumentException.class,
                                () -> spawnAs(whole + whole, caller, ContextPropagatorTestCalls.tenants(0))),
                        "HYP-CALL-023",
                        "'tenant'");
            }
        }
    }

    @Test
    void itReachesTheTasksOfTheExecutor() throws Exception {
        try (ClusterRuntime worker =
                        worker().propagating(new TenantPropagator()).start();
                ExecutorService executor = worker.executor()) {
            assertEquals(
                    "acme",
                    ScopedValue.where(TENANT, "acme")
                            .call(() -> executor.submit(TenantPropagator::current))
                            .get());
        }
    }

    @Test
    void aWorkerWithoutThePropagatorDoesNotRunTheFunction() throws Exception {
        int before = RUNS.get();
        try (ClusterRuntime worker = worker().start();
                ClusterRuntime client = clientOf(worker)) {
            JoinHandle<?> call = spawnAs("acme", client, ContextPropagatorTestCalls.tenants(0));

            assertHas(assertThrows(CallFailedException.class, call::join), "has no context propagator 'tenant'");
            assertEquals(before, RUNS.get());
        }
    }

    @Test
    void aRememberedResultBelongsToItsValue(@TempDir Path folder) throws Exception {
        int before = RUNS.get();
        for (String tenant : List.of("acme", "other", "acme")) {
            try (ClusterRuntime worker =
                            worker().propagating(new TenantPropagator()).start();
                    JoinScope<List<String>> scope = worker.<List<String>>scope().remember(folder)) {
                assertEquals(
                        List.of(tenant),
                        ScopedValue.where(TENANT, tenant)
                                .call(() -> scope.spawn(ContextPropagatorTestCalls.tenants(0)))
                                .join());
            }
        }
        assertEquals(before + 2, RUNS.get());
    }

    @Test
    void twoOfOneNameAreRefused() {
        ClusterRuntimeBuilder builder = worker().propagating(new TenantPropagator());

        assertHas(
                assertThrows(IllegalArgumentException.class, () -> builder.propagating(new TenantPropagator())),
                "its own name");
    }
}
