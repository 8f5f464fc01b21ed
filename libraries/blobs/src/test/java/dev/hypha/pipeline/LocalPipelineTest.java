package dev.hypha.pipeline;

import dev.hypha.DistributedRuntime;
import dev.hypha.local.LocalRuntime;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class LocalPipelineTest extends PipelineContract {
    private static LocalRuntime runtime;

    @BeforeAll
    static void start() {
        runtime = LocalRuntime.start();
    }

    @AfterAll
    static void stop() {
        runtime.close();
    }

    @Override
    DistributedRuntime runtime() {
        return runtime;
    }

    @Override
    List<DistributedRuntime> workers() {
        return List.of(runtime);
    }
}
