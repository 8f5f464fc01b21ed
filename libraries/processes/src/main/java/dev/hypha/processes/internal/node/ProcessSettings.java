package dev.hypha.processes.internal.node;

import dev.hypha.NodeInfo;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/// The values of [ProcessesLibrary]'s keys on a node, and what the node has for children.
record ProcessSettings(
        boolean enabled,
        Path folder,
        Duration idleTimeout,
        Duration startTimeout,
        Duration retryTime,
        Duration closeTimeout,
        NodeInfo node) {
    /// These stand in for their keys in a `LocalRuntime` and under `hypha run`, which have no configuration.
    private static final String ENABLED_PROPERTY = "hypha.processes.enabled";

    private static final String RETRY_TIME_PROPERTY = "hypha.processes.retry-time";

    static ProcessSettings of(NodeBridge node) {
        Function<DeclaredKey, String> values = key -> node.settings().getOrDefault(key.text(), key.defaultText());
        NodeInfo self = node.nodesWithAmounts().stream()
                .filter(NodeInfo::local)
                .findAny()
                .orElseThrow();
        return new ProcessSettings(
                Boolean.parseBoolean(values.apply(ProcessesLibrary.ENABLED))
                        && !"false".equals(System.getProperty(ENABLED_PROPERTY)),
                Path.of(node.settings()
                        .getOrDefault(ProcessesLibrary.FOLDER.text(), System.getProperty("java.io.tmpdir"))),
                Durations.parse(values.apply(ProcessesLibrary.IDLE_TIMEOUT)),
                Durations.parse(values.apply(ProcessesLibrary.START_TIMEOUT)),
                retryTime(values.apply(ProcessesLibrary.RETRY_TIME)),
                Durations.parse(values.apply(ProcessesLibrary.CLOSE_TIMEOUT)),
                self);
    }

    private static Duration retryTime(String configured) {
        try {
            return Durations.parse(System.getProperty(RETRY_TIME_PROPERTY, configured));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "-D" + RETRY_TIME_PROPERTY + ": " + e.getMessage() + "; give a time such as 30s or 5m", e);
        }
    }

    long budgetBytes() {
        return node.resource(NeedResources.PROCESS_MEMORY);
    }

    int processors() {
        return (int) node.resource(NeedResources.PROCESSORS);
    }
}
