package dev.hypha.testkit.coordination;

import dev.hypha.NodeId;
import dev.hypha.coordination.Coordination;
import dev.hypha.local.LocalRuntime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class SingleNodeContractTest extends CoordinationContract {
    private static LocalRuntime runtime;

    @BeforeAll
    static void start() {
        runtime = LocalRuntime.builder().node("a", _ -> {}).node("b", _ -> {}).start();
    }

    @AfterAll
    static void stop() {
        runtime.close();
    }

    @Override
    protected Coordination here() {
        return Coordination.of(runtime);
    }

    @Override
    protected Coordination there() {
        return Coordination.of(runtime.node(new NodeId("b")));
    }
}
