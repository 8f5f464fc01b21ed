package dev.hypha.rollout.internal;

import static dev.hypha.spi.internal.DeclaredMetric.counter;
import static dev.hypha.spi.internal.DeclaredMetric.gauge;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The section `rollout` of the configuration, the metrics of a driver, and the functions for clients.
public final class RolloutLibrary implements Library {
    private static final DeclaredKey DRIVE = new DeclaredKey(
            "rollout.drive",
            Kind.SWITCH,
            "false",
            "The worker is a candidate for running rollouts. Needs checkpoint.store.");
    private static final DeclaredKey ALLOW = new DeclaredKey(
            "rollout.allow",
            Kind.LIST,
            "",
            "Patterns for the addresses, folders, functions and nodes that plans may use.");
    private static final DeclaredKey SETTINGS = new DeclaredKey(
            "rollout.settings", Kind.MAP, "", "The application's settings, which plans and tenants override.");
    private static final DeclaredKey TOKEN_FILE = new DeclaredKey(
            "rollout.token-file", Kind.PATH, "", "A file with a bearer token for configuration over HTTP.");
    private static final DeclaredKey TAKEOVER = new DeclaredKey(
            "rollout.takeover", Kind.DURATION, "8s", "How long a driver may be silent before another one continues.");

    /// For [java.util.ServiceLoader].
    public RolloutLibrary() {}

    @Override
    public String section() {
        return "rollout";
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(DRIVE, ALLOW, SETTINGS, TOKEN_FILE, TAKEOVER);
    }

    /// Adds the name of the checkpoint store, as `rollout.store`.
    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        values.remove(DRIVE.text());
        values.putIfAbsent(ALLOW.text(), "");
        Optional<String> store = section.typed("checkpoint.store");
        if (store.isEmpty()) {
            section.refuse(DRIVE, "needs checkpoint.store, which all nodes that drive must share");
        }
        store.ifPresent(name -> values.put("rollout.store", name.toLowerCase(Locale.ROOT)));
        if (Duration.parse(values.get(TAKEOVER.text())).compareTo(Duration.ofSeconds(1)) < 0) {
            section.refuseValue(TAKEOVER, "at least 1s");
        }
        return values;
    }

    /// An order must get through to a cluster whose slots are all taken.
    @Override
    public List<DeclaredFunction> functions() {
        return List.of(
                DeclaredFunction.named(PlanActions.WRITE).withoutSlot().unlisted(),
                DeclaredFunction.named(PlanActions.READ)
                        .alsoForReaders()
                        .withoutSlot()
                        .unlisted());
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                gauge("hypha.rollout.tasks.active", "{task}", "Tasks of rollouts that this driver runs or rolls back."),
                counter(
                        "hypha.rollout.tasks.completed",
                        "{task}",
                        "Tasks of rollouts that have completed on this driver."),
                counter("hypha.rollout.tasks.failed", "{task}", "Tasks of rollouts that have failed on this driver."),
                counter("hypha.rollout.rollbacks.completed", "{task}", "Tasks that this driver has rolled back."),
                counter(
                        "hypha.rollout.rollbacks.failed",
                        "{task}",
                        "Rollbacks that have stopped half way on this driver."),
                gauge("hypha.rollout.heartbeat.lag", "s", "How long the next heartbeat of this driver is overdue."));
    }
}
