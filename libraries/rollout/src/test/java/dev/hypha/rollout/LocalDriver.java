package dev.hypha.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.MemoryCheckpointStore;
import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A driver on one node, with the step `probe`, whose calls a test can see and disturb.
@Timeout(120)
abstract class LocalDriver {
    @TempDir
    Path folder;

    final LocalRuntime runtime = LocalRuntime.start();
    final Rollouts rollouts = Rollouts.of(runtime);
    final CheckpointStore store = new MemoryCheckpointStore();
    final List<String> storeCalls = new CopyOnWriteArrayList<>();
    final List<String> ran = new CopyOnWriteArrayList<>();

    /// What happens once at a probe, by its label; with a minus in front for its restore.
    final Map<String, Step> once = new ConcurrentHashMap<>();

    volatile boolean storeDown;
    RolloutDriver driver;

    @BeforeEach
    void startDriver() {
        CheckpointStore hooked = (CheckpointStore) java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {CheckpointStore.class}, (_, method, arguments) -> {
                    storeCalls.add(method.getName());
                    if (storeDown) {
                        throw new CheckpointException(CheckpointException.Kind.UNAVAILABLE, "no connection");
                    }
                    return method.invoke(store, arguments);
                });
        driver = RolloutDriver.builder(runtime)
                .checkpoints(hooked)
                .takeover(Duration.ofMinutes(1))
                .tokenFile(folder.resolve("token"))
                .allow(folder.toString(), "http://127.0.0.1:*", "http://shop_api:*", "function:dev.hypha.rollout.*")
                .allow("token:" + folder + "/health-token")
                .setting("folder", folder.toString())
                .setting("colour", "application")
                .setting("size", "application")
                .extension(registry -> registry.step("probe", options -> probe(options.text("label")))
                        .stages(
                                "each",
                                options -> options.texts("of").stream()
                                        .map(name ->
                                                Stage.named(name).step("probe", Map.of("label", name + " ${tenant}")))
                                        .toList()))
                .start();
    }

    private Step probe(String label) {
        return new Step() {
            @Override
            public void run(StepContext context) throws Exception {
                ran.add(label);
                Objects.requireNonNullElse(once.remove(label), (Step) _ -> {}).run(context);
            }

            @Override
            public void restore(StepContext context) throws Exception {
                probe("-" + label).run(context);
            }
        };
    }

    @AfterEach
    void stop() {
        runtime.close();
    }

    void failAt(String label) {
        once.put(label, _ -> {
            throw new IOException("as planned");
        });
    }

    CountDownLatch holdAt(String label) {
        CountDownLatch release = new CountDownLatch(1);
        once.put(label, context -> {
            context.progress("held");
            release.await();
        });
        return release;
    }

    /// Each stage writes its number to the tenant's file, and then passes a probe such as `a3`.
    static Plan.Builder stages(int count) {
        Plan.Builder plan = Plan.named("test").setting("health", "none");
        for (int i = 1; i <= count; i++) {
            plan.stage(Stage.named("s" + i)
                    .step(
                            "set-configuration",
                            Map.of("target", "${folder}/${tenant}.properties", "set", Map.of("stage", i, "new" + i, i)))
                    .step("probe", Map.of("label", "${tenant}" + i)));
        }
        return plan;
    }

    static PlanStatus.TenantStatus assertEnds(RolloutState expected, Rollout rollout) throws InterruptedException {
        PlanStatus status = rollout.await();
        assertEquals(expected, status.plan().state(), status::toString);
        return status.tasks().getFirst();
    }
}
