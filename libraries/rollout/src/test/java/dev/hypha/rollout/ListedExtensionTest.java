package dev.hypha.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.local.LocalRuntime;
import dev.hypha.rollout.spi.RolloutExtension;
import dev.hypha.rollout.spi.Stage;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ListedExtensionTest {
    /// Listed in `META-INF/services`.
    public static final class Listed implements RolloutExtension {
        @Override
        public void extend(Registry registry) {
            registry.step("listed", _ -> _ -> {});
        }
    }

    /// In an executable jar, the threads of the common pool have such a class loader.
    @Test
    void anExtensionIsFoundFromAThreadWhoseLoaderDoesNotKnowIt() throws InterruptedException {
        try (LocalRuntime runtime = LocalRuntime.start()) {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
            try {
                RolloutDriver.builder(runtime).start();
            } finally {
                thread.setContextClassLoader(before);
            }
            Plan plan = Plan.named("p")
                    .setting("health", "none")
                    .tenant("a")
                    .stage(Stage.named("s").step("listed", Map.of()))
                    .build();
            assertEquals(
                    RolloutState.COMPLETED,
                    Rollouts.of(runtime).submit(plan).await().plan().state());
        }
    }
}
