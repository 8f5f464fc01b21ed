package dev.hypha.rollout.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.core.Catalogues;
import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.rollout.spi.ConfigurationStore;
import dev.hypha.rollout.spi.HealthCheck;
import dev.hypha.rollout.spi.RolloutExtension;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.rollout.spi.Step;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.text.Options;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;

/// The parts of one driver by name, beginning with the built-in ones. Not changed after the driver has started.
public final class ExtensionRegistry implements RolloutExtension.Registry, AutoCloseable {
    private final Map<String, Function<Options, Step>> steps = new TreeMap<>();
    private final Map<String, Function<Options, HealthCheck>> checks = new TreeMap<>();
    private final Map<String, Function<Options, List<Stage>>> factories = new TreeMap<>();
    private final Map<String, ConfigurationStore> stores = new TreeMap<>();
    private final UnitSteps units;
    private final AllowList allowed;
    private final Http http = new Http();

    /// Registers the built-in parts.
    ///
    /// @param token a file with the bearer token for configuration over HTTP
    public ExtensionRegistry(DistributedRuntime runtime, AllowList allowed, Optional<Path> token) {
        Collection<FunctionDescriptor<?, ?>> functions = runtime instanceof ClusterRuntime cluster
                ? cluster.functions()
                : Catalogues.found().functions();
        units = new UnitSteps(runtime);
        this.allowed = allowed;
        step("set-configuration", options -> SetConfiguration.of(options, stores, allowed));
        step("call", options -> new CallFunction(options, functions, allowed));
        step("replace-nodes", options -> new ReplaceNodes(options, runtime, allowed));
        step(HealthPoll.STEP, this::poll);
        health("http", options -> HttpHealth.of(options, http, allowed));
        health("none", _ -> _ -> Optional.empty());
        configuration("file", new FileConfiguration(allowed));
        configuration("http", new HttpConfiguration(http, token));
        configuration("https", new HttpConfiguration(http, token));
    }

    @Override
    public ExtensionRegistry step(String type, Function<Options, Step> factory) {
        steps.put(type, factory);
        return this;
    }

    @Override
    public ExtensionRegistry health(String type, Function<Options, HealthCheck> factory) {
        checks.put(type, factory);
        return this;
    }

    @Override
    public ExtensionRegistry configuration(String scheme, ConfigurationStore store) {
        stores.put(scheme, store);
        return this;
    }

    @Override
    public ExtensionRegistry stages(String type, Function<Options, List<Stage>> factory) {
        factories.put(type, factory);
        return this;
    }

    @Override
    public Callable<Optional<byte[]>> document(Options options, String key) {
        Optional<URI> address = allowed.address(options, key, options.text(key));
        Optional<ConfigurationStore> store = address.map(uri -> stores.get(uri.getScheme()));
        if (store.isPresent()) {
            return () -> store.get().read(address.orElseThrow());
        }
        address.ifPresent(
                uri -> options.problem(key, "must begin with one of " + stores.keySet() + ", was '" + uri + "'"));
        return Optional::empty;
    }

    public Step createStep(String type, Options options) {
        Map<String, Function<Options, Step>> known = UnitPart.parse(type)
                .filter(_ -> !steps.containsKey(type))
                .map(part -> Map.<String, Function<Options, Step>>of(type, given -> units.create(part, given)))
                .orElse(steps);
        return create(known, type, options).orElse(_ -> {});
    }

    /// Gives the steps of units the versions that are active now.
    public List<Stage> pinned(List<Stage> stages) {
        return units.pin(stages);
    }

    public List<Stage> createStages(Options options) {
        return create(factories, options.text("type"), options).orElse(List.of());
    }

    /// Creates the check at the end of a stage, or returns empty for the type `none`.
    public Optional<HealthPoll> createPoll(Options options) {
        return Options.bare(options.text("type", "http")).equals("none")
                ? Optional.empty()
                : Optional.of(poll(options));
    }

    private HealthPoll poll(Options options) {
        HealthPoll.Terms terms = HealthPoll.Terms.of(options);
        return new HealthPoll(
                terms, create(checks, options.text("type", "http"), options).orElse(_ -> Optional.empty()));
    }

    private static <T> Optional<T> create(Map<String, Function<Options, T>> known, String type, Options options) {
        Optional<Function<Options, T>> factory = known.entrySet().stream()
                .filter(each -> Options.bare(each.getKey()).equals(Options.bare(type)))
                .map(Map.Entry::getValue)
                .findAny();
        if (factory.isEmpty()) {
            options.problem(
                    "type",
                    "must be one of " + known.keySet() + ", was '" + type
                            + "'; a RolloutExtension on the drivers adds more");
            return Optional.empty();
        }
        try {
            T created = factory.get().apply(options);
            options.refuseUnknown();
            return Optional.of(created);
        } catch (RuntimeException e) {
            options.problem("type", "'" + type + "' refuses its options: " + Texts.of(e));
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
