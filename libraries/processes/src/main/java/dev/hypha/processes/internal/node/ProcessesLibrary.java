package dev.hypha.processes.internal.node;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The section `processes` of the configuration, its metrics and its function.
public final class ProcessesLibrary implements Library {
    static final String SECTION = "processes";
    static final String REPORT = "dev.hypha.processes.report";

    static final DeclaredKey ENABLED = new DeclaredKey(
            "processes.enabled",
            Kind.FLAG,
            "true",
            "Whether functions with @OwnProcess run in child JVMs; false is for debuggers.");
    static final DeclaredKey FOLDER = new DeclaredKey(
            "processes.folder",
            Kind.PATH,
            "",
            "Where child JVMs have their temporary files; by default in java.io.tmpdir.");
    static final DeclaredKey IDLE_TIMEOUT = new DeclaredKey(
            "processes.idle-timeout", Kind.DURATION, "5m", "How long a child JVM without calls is kept.");
    static final DeclaredKey START_TIMEOUT = new DeclaredKey(
            "processes.start-timeout", Kind.DURATION, "10m", "How long a child JVM and its constructor may take.");
    static final DeclaredKey RETRY_TIME = new DeclaredKey(
            "processes.retry-time",
            Kind.DURATION,
            "1m",
            "How long calls wait while the starts of their child JVMs fail.");
    static final DeclaredKey CLOSE_TIMEOUT = new DeclaredKey(
            "processes.close-timeout",
            Kind.DURATION,
            "1m",
            "How long a child JVM may take to close its object and exit.");

    private static final String CLASS = "hypha.process.class";

    static final DeclaredMetric RUNNING = DeclaredMetric.gauge(
                    "hypha.processes.running", "{process}", "Child JVMs of functions.")
            .by(CLASS);
    static final DeclaredMetric MEMORY = DeclaredMetric.gauge(
                    "hypha.processes.memory", "By", "The resident memory of these children and their programs.")
            .by(CLASS);
    static final DeclaredMetric ENDED = DeclaredMetric.counter(
                    "hypha.processes.ended", "{process}", "Child JVMs of functions that have ended.")
            .by("hypha.process.reason");

    /// For [java.util.ServiceLoader].
    public ProcessesLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(ENABLED, FOLDER, IDLE_TIMEOUT, START_TIMEOUT, RETRY_TIME, CLOSE_TIMEOUT);
    }

    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        Stream.of(IDLE_TIMEOUT, START_TIMEOUT, CLOSE_TIMEOUT)
                .filter(key -> Duration.parse(values.get(key.text())).toSeconds() < 1)
                .forEach(key -> section.refuseValue(key, "at least 1s"));
        return values;
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(RUNNING, MEMORY, ENDED);
    }

    @Override
    public List<DeclaredFunction> functions() {
        return List.of(DeclaredFunction.named(REPORT)
                .needing(DeclaredFunction.Needs.READ_STATE)
                .withoutSlot()
                .unlisted());
    }
}
