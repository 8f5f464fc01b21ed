package dev.hypha.samples.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.Plan;
import dev.hypha.rollout.Rollout;
import dev.hypha.rollout.RolloutDriver;
import dev.hypha.rollout.RolloutEvent;
import dev.hypha.rollout.RolloutState;
import dev.hypha.rollout.Rollouts;
import dev.hypha.samples.workers.QuietLog;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Rolls a larger connection pool out to four tenants with three services each. One service of the third wave cannot
/// take it, so the plan fails there, and is rolled back.
///
/// Look at [#rollOut]. On a cluster only the runtime differs.
public final class RolloutSample {
    private RolloutSample() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length > 0) {
            System.out.println("Usage: hypha sample rollout");
            System.exit(arguments[0].matches("-h|--help") ? 0 : 2);
        }
        QuietLog.errors();
        Map<String, TenantService> services = new LinkedHashMap<>();
        Map<String, byte[]> before = new HashMap<>();
        RolloutState end;
        try {
            for (String tenant : List.of("acme", "globex", "initech", "umbrella")) {
                for (String kind : List.of("api", "web", "mail")) {
                    String name = tenant + "." + kind;
                    services.put(
                            name,
                            new TenantService(
                                    "# " + name + "\r\nversion = 1\r\npool:  10",
                                    name.equals("umbrella.mail") ? 20 : 100));
                }
            }
            services.forEach((name, service) -> before.put(name, service.configuration()));
            end = rollOut(
                    services,
                    () -> System.out.println(
                            "\n" + differing(services, before) + " of 12 configurations are changed. Rolling back:\n"));
        } finally {
            services.values().forEach(TenantService::close);
        }
        System.out.println("\nThe plan is " + end.text() + ". " + (12 - differing(services, before))
                + " of 12 configurations are byte for byte as before.");
        if (differing(services, before) > 0 || end != RolloutState.ROLLED_BACK) {
            System.exit(1);
        }
    }

    private static RolloutState rollOut(Map<String, TenantService> services, Runnable onFailure)
            throws IOException, InterruptedException {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            RolloutDriver.Builder driver = RolloutDriver.builder(runtime);
            services.forEach(
                    (name, service) -> driver.setting(name, service.address()).allow(service.address()));
            driver.start();

            Rollout rollout = Rollouts.of(runtime).submit(plan());
            long shown = show(rollout, 0);
            if (rollout.status().plan().state() == RolloutState.FAILED) {
                onFailure.run();
                rollout.rollBack();
                long unusedPosition = show(rollout, shown);
            }
            return rollout.status().plan().state();
        }
    }

    private static Plan plan() throws IOException {
        try (InputStream in = Objects.requireNonNull(RolloutSample.class.getResourceAsStream("plan.yaml"))) {
            return new Plan(new String(in.readAllBytes(), UTF_8));
        }
    }

    /// Waits until the plan stops, prints the events of its stages, and returns the last position.
    private static long show(Rollout rollout, long after) throws InterruptedException {
        rollout.await();
        List<RolloutEvent> events = rollout.events(after);
        events.stream()
                .filter(event -> event.kind().name().matches("STAGE_(SUCCEEDED|ROLLED_BACK|.*FAILED)"))
                .forEach(event -> System.out.println(event.text()));
        return events.getLast().position();
    }

    private static long differing(Map<String, TenantService> services, Map<String, byte[]> before) {
        return services.entrySet().stream()
                .filter(each -> !Arrays.equals(each.getValue().configuration(), before.get(each.getKey())))
                .count();
    }
}
