package dev.hypha.coordination.internal.client;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;

/// A node without peers, whose requests all go to itself.
final class LoneNode {
    static final NodeId SELF = new NodeId("a");

    private LoneNode() {}

    private static <T> T fake(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> answers.get(method.getName())));
    }

    static NodeBridge bridge() {
        return fake(
                NodeBridge.class,
                Map.of(
                        "peers",
                        Map.of(),
                        "runtime",
                        fake(
                                DistributedRuntime.class,
                                Map.of(
                                        "self",
                                        new NodeInfo(SELF, Map.of(), List.of(), true, true, NodeInfo.State.ACTIVE)))));
    }
}
