package dev.hypha.stream;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.checkpoint.internal.StorePaths;
import dev.hypha.checkpoint.spi.CheckpointStoreProvider;
import dev.hypha.core.internal.bridge.UnitPart;
import dev.hypha.jobs.internal.StoreSettings;
import dev.hypha.spi.internal.Services;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.internal.cluster.Staffing;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.operator.Partitions;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.PlanCheck;
import dev.hypha.stream.internal.state.MemoryState;
import dev.hypha.stream.spi.StateStore;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the sections of a [StreamSpec], and reports all mistakes together. The constructor reads those that need no
/// classes of the application.
final class SpecReader {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String REFUSED_TO = "refused-to";

    private final Set<String> problems = new LinkedHashSet<>();
    private final Options top;
    private final Optional<StreamDefaults> defaults;
    final String name;
    final Delivery delivery;
    final Staffing staffing;
    final Duration interval;
    final Optional<StoreSettings> store;
    final Job.Resume resume;

    SpecReader(StreamSpec spec, String submission) {
        top = new Options("", spec.values, problems::add);
        name = top.text("name");
        if (!name.isEmpty()) {
            attempt("name", () -> Plan.name("a job", name));
        }
        delivery = choose(
                        top,
                        "delivery",
                        top.text("delivery", Delivery.AT_LEAST_ONCE.word()),
                        Stream.of(Delivery.values()).collect(Collectors.toMap(Delivery::word, each -> each)))
                .orElse(Delivery.AT_LEAST_ONCE);
        defaults = top.value("defaults")
                .flatMap(word -> choose(
                        top,
                        "defaults",
                        word.toString(),
                        Map.of("current", StreamDefaults.CURRENT, "second-release", StreamDefaults.SECOND_RELEASE)));
        Options execution = section("execution");
        staffing = new Staffing(
                execution.number("workers", 1, Partitions.COUNT, 1),
                execution.number("workers-per-node", 1, Partitions.COUNT, Partitions.COUNT),
                execution.text("selector", ""));
        attempt("execution.selector", staffing::placement);
        execution.refuseUnknown();
        Options checkpoint = section("checkpoint");
        interval = checkpoint.duration("every", INTERVAL);
        store = top.map("checkpoint").isEmpty() || checkpoint.text("store").isEmpty()
                ? Optional.empty()
                : attempt("checkpoint.store", () -> store(checkpoint));
        if (delivery == Delivery.EXACTLY_ONCE && top.map("checkpoint").isEmpty()) {
            top.problem(
                    "checkpoint",
                    "is missing, and exactly-once publishes results with checkpoints; add 'checkpoint: {store: file, path: ...}'");
        }
        Options start = section("resume");
        resume = new Job.Resume(
                start.text("from", ""),
                submission,
                Set.copyOf(start.texts("drop-state")),
                start.number("accept-duplicates", 0, 999_999_999, 0),
                start.flag("reset-event-time", false));
        start.refuseUnknown();
        Stream.of("program", "sources", "sinks", "state").forEach(top::value);
        spec.values.keySet().stream().filter(key -> key.startsWith("x-")).forEach(top::value);
        top.refuseUnknown();
    }

    private Options section(String key) {
        return new Options(key, top.map(key), problems::add);
    }

    private static StoreSettings store(Options checkpoint) {
        String store = checkpoint.text("store").toLowerCase(Locale.ROOT);
        if (!StoreSettings.isShared(store)) {
            checkpoint.problem(
                    "store", "must be one that the nodes share, such as file, redis or jdbc, was '" + store + "'");
            return StoreSettings.IN_MEMORY; // the job is refused
        }
        CheckpointStoreProvider provider = CheckpointStores.provider(store);
        Map<String, String> options = provider.options().stream()
                .filter(key -> checkpoint.value(key).isPresent()
                        || provider.requiredOptions().contains(key))
                .collect(Collectors.toMap(key -> key, checkpoint::text));
        StorePaths.problems(provider.name(), options).forEach(checkpoint::problem);
        checkpoint.refuseUnknown();
        return new StoreSettings(provider.name(), options);
    }

    /// The parts of a job that extensions provide.
    record Parts(Plan plan, StateStore.Factory state) {}

    /// Creates the parts, and checks the whole job.
    ///
    /// @param isSubmitted whether the job was accepted before. An earlier release may have done so with paths
    ///     that are refused today, and the job must go on
    Parts parts(boolean isSubmitted) {
        Optional<Plan> plan = create(
                        "program", top.value("program").orElse(Map.of()), "name", StreamExtension::programs)
                .flatMap(program -> attempt("program", () -> Programs.plan(program)));
        top.map("sources")
                .forEach((input, value) -> create("sources." + input, value, "type", StreamExtension::sources)
                        .ifPresent(source -> plan.ifPresent(it -> it.sources().put(input, source))));
        top.map("sinks").forEach((output, value) -> connect(output, value, plan));
        Optional<StateStore.Factory> state =
                create("state", top.value("state").orElse("memory"), "type", StreamExtension::stores);
        problems.removeIf(problem -> isSubmitted && problem.contains(TypedPath.CODE));
        if (!problems.isEmpty()) {
            throw Plan.mistake(String.join("; ", problems));
        }
        plan.orElseThrow().choose(defaults);
        PlanCheck.check(plan.orElseThrow(), delivery, isSubmitted);
        return new Parts(plan.orElseThrow(), state.orElseThrow());
    }

    private void connect(String output, Object value, Optional<Plan> plan) {
        Object section = value;
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> rest = new LinkedHashMap<>(Erasure.<Map<String, Object>>of(map));
            Options options = new Options("sinks." + output, Erasure.of(map), problems::add);
            if (rest.keySet().removeIf(key -> Options.bare(key).equals(Options.bare(REFUSED_TO)))) {
                String folder = options.text(REFUSED_TO);
                TypedPath.problem(folder).ifPresent(problem -> options.problem(REFUSED_TO, problem));
                attempt("sinks." + output, () -> Path.of(folder))
                        .ifPresent(
                                path -> plan.ifPresent(it -> it.refusedFolders().put(output, path)));
                if (rest.isEmpty()) { // the program has the sink
                    return;
                }
            }
            section = rest;
        }
        create("sinks." + output, section, "type", StreamExtension::sinks)
                .ifPresent(sink -> plan.ifPresent(it -> it.sinks().put(output, sink)));
    }

    /// Creates a part from its section, or from a single word that stands for its type.
    private <T> Optional<T> create(
            String path,
            Object value,
            String key,
            Function<StreamExtension, Map<String, Function<Options, T>>> offered) {
        Options options =
                new Options(path, value instanceof Map<?, ?> ? Erasure.of(value) : Map.of(key, value), problems::add);
        Map<String, Function<Options, T>> all = new HashMap<>(offered.apply(new BuiltIn()));
        Services.loadWithUnit(StreamExtension.class)
                .forEach(extension -> offered.apply(extension).forEach(all::putIfAbsent));
        String type = options.text(key);
        if (type.isEmpty()) {
            return Optional.empty();
        }
        Optional<UnitPart> ofUnit = UnitPart.parse(type).filter(_ -> !all.containsKey(type));
        if (ofUnit.isPresent()) {
            all.clear();
            var extensions = attempt(path, () -> ofUnit.get().servicesInTask(StreamExtension.class));
            if (extensions.isEmpty()) {
                return Optional.empty();
            }
            extensions
                    .get()
                    .forEach(extension -> offered.apply(extension)
                            .forEach((name, factory) ->
                                    all.putIfAbsent(ofUnit.get().unit() + "/" + name, factory)));
        }
        Optional<T> part =
                choose(options, key, type, all).flatMap(factory -> attempt(path, () -> factory.apply(options)));
        part.ifPresent(_ -> options.refuseUnknown());
        return part;
    }

    private static <T> Optional<T> choose(Options options, String key, String word, Map<String, T> all) {
        Optional<T> chosen = all.entrySet().stream()
                .filter(each -> Options.bare(each.getKey()).equals(Options.bare(word.replace(" ", ""))))
                .findAny()
                .map(Map.Entry::getValue);
        if (chosen.isEmpty()) {
            options.problem(
                    key,
                    "must be one of " + new TreeSet<>(all.keySet()) + ", was '" + word + "'"
                            + (Set.of("delivery", "defaults").contains(key)
                                    ? ""
                                    : " (others need a jar with their StreamExtension)"));
        }
        return chosen;
    }

    private <T> Optional<T> attempt(String path, Supplier<T> maker) {
        int before = problems.size();
        try {
            return Optional.of(maker.get());
        } catch (StreamException | CheckpointException | IllegalArgumentException e) {
            if (problems.size() == before) { // otherwise it only refuses the stand-in for a wrong value
                problems.add(path + ": "
                        + String.valueOf(e.getMessage()).replace(StreamException.Kind.PROGRAM.code() + " ", ""));
            }
            return Optional.empty();
        }
    }

    private static final class BuiltIn implements StreamExtension {
        @Override
        public Map<String, Function<Options, StateStore.Factory>> stores() {
            return Map.of("memory", _ -> MemoryState::new);
        }
    }
}
