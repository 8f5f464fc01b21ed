package dev.hypha.rollout.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.HealthCheck;
import dev.hypha.rollout.spi.RolloutExtension;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.text.Options;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The steps that units provide, such as `shop/migrate`. A unit stays loaded only while one of its steps runs.
record UnitSteps(DistributedRuntime runtime) {
    @FunctionalInterface
    private interface Use<T> {
        T of(Step step) throws Exception;
    }

    /// Writes the active versions into the steps of a plan, which keeps them.
    List<Stage> pin(List<Stage> stages) {
        Map<String, String> chosen = new HashMap<>();
        return stages.stream()
                .map(stage -> new Stage(
                        stage.name(),
                        stage.steps().stream().map(step -> pin(step, chosen)).toList(),
                        stage.health()))
                .toList();
    }

    private Map<String, Object> pin(Map<String, Object> step, Map<String, String> chosen) {
        Map<String, Object> pinned = new LinkedHashMap<>(step);
        pinned.replaceAll((key, value) -> Options.bare(key).equals("type") && value instanceof String type
                ? UnitPart.parse(type)
                        .map(part -> chosen.computeIfAbsent(part.unit(), _ -> versionOf(part)) + "/" + part.name())
                        .orElse(type)
                : value);
        return pinned;
    }

    private String versionOf(UnitPart part) {
        try {
            return part.pinned(runtime).unit();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while the plan was checked");
        }
    }

    /// Checks the options now, and creates the step again for each use.
    Step create(UnitPart part, Options options) {
        Set<String> touches;
        try {
            touches = with(part, options, Step::touches);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while " + part.unit() + " was being loaded");
        } catch (Exception e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return new Step() {
            @Override
            public void run(StepContext context) throws Exception {
                var _ = with(part, options, step -> {
                    step.run(context);
                    return true;
                });
            }

            @Override
            public void restore(StepContext context) throws Exception {
                var _ = with(part, options, step -> {
                    step.restore(context);
                    return true;
                });
            }

            @Override
            public void verify(StepContext context) throws Exception {
                var _ = with(part, options, step -> {
                    step.verify(context);
                    return true;
                });
            }

            @Override
            public Set<String> touches() {
                return touches;
            }

            @Override
            public List<Difference> preview(Map<String, byte[]> assumed) throws Exception {
                return with(part, options, step -> step.preview(assumed));
            }
        };
    }

    private <T> T with(UnitPart part, Options options, Use<T> action) throws Exception {
        try (UnitHost.Use use = NodeBridge.of(runtime).units().use(part.unit())) {
            Offered offered = new Offered(new TreeMap<>());
            UnitPart.services(use.unit(), RolloutExtension.class).forEach(each -> each.extend(offered));
            @Nullable Function<Options, Step> factory = offered.steps.get(part.name());
            if (factory == null) {
                throw new IllegalArgumentException(
                        use.unit().version() + " has no step '" + part.name() + "', only " + offered.steps.keySet());
            }
            return action.of(factory.apply(options));
        }
    }

    /// Takes only the steps. Other parts belong to the driver.
    private record Offered(Map<String, Function<Options, Step>> steps) implements RolloutExtension.Registry {
        @Override
        public RolloutExtension.Registry step(String type, Function<Options, Step> factory) {
            steps.put(type, factory);
            return this;
        }

        @Override
        public RolloutExtension.Registry health(String type, Function<Options, HealthCheck> factory) {
            return this;
        }

        @Override
        public RolloutExtension.Registry configuration(String scheme, ConfigurationStore store) {
            return this;
        }

        @Override
        public RolloutExtension.Registry stages(String type, Function<Options, List<Stage>> factory) {
            return this;
        }
    }
}
