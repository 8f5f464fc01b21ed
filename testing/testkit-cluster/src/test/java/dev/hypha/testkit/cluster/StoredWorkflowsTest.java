package dev.hypha.testkit.cluster;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.local.LocalRuntimeBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class StoredWorkflowsTest {
    record Shop(String step, int cents) {
        @DistributedFunction(idempotent = true)
        int order() throws InterruptedException {
            return Durable.current()
                    .step(step, StoredWorkflowsTestCalls.charge(cents))
                    .join();
        }
    }

    @DistributedFunction
    static int charge(int cents) {
        return cents;
    }

    private static LocalRuntimeBuilder with(String step, int cents) {
        return LocalRuntime.builder().bind(Shop.class, new Shop(step, cents));
    }

    @Test
    void onlyCodeThatRepeatsTheWholeHistoryPasses(@TempDir Path folder) throws Exception {
        try (LocalRuntime runtime = with("charge", 500).start()) {
            Durable durable = Durable.start(runtime, DurableOptions.sqlite(folder.resolve("calls.db")));
            durable.submit("order/17", StoredWorkflowsTest_ShopCalls.order()).join();
            Files.writeString(folder.resolve("order.json"), durable.operator().export("order/17"));
        }

        assertEquals(1, StoredWorkflows.assertFit(folder, with("charge", 500)).size());
        assertHas(
                assertThrows(AssertionError.class, () -> StoredWorkflows.assertFit(folder, with("charge", 501)))
                        .getMessage(),
                "BLOCKED 'order/17'",
                "HYP-DUR-021 the step 'charge'");
        assertHas(
                assertThrows(AssertionError.class, () -> StoredWorkflows.assertFit(folder, with("renamed", 500)))
                        .getMessage(),
                "UNDECIDED 'order/17'");
        assertHas(
                assertThrows(AssertionError.class, () -> StoredWorkflows.assertFit(folder))
                        .getMessage(),
                "MISSING 'order/17'");
    }
}
