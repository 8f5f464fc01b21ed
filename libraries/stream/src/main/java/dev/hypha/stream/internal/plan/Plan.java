package dev.hypha.stream.internal.plan;

import dev.hypha.spi.StableHash;
import dev.hypha.stream.DataType;
import dev.hypha.stream.StreamDefaults;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.internal.data.Codecs;
import dev.hypha.stream.internal.data.Erasure;
import dev.hypha.stream.internal.data.Shape;
import dev.hypha.stream.internal.files.BucketReader;
import dev.hypha.stream.internal.operator.KeyedOperator;
import dev.hypha.stream.internal.operator.Operator;
import dev.hypha.stream.internal.operator.StepContext;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.Source;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The steps of a program, with its sources and sinks. Only the stored rules change after the job has started.
public final class Plan {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,49}");
    private static final Duration DURATION_MAX = Duration.ofDays(36_500);

    private final List<Step> steps = new ArrayList<>();
    private final List<InputRules> inputs = new ArrayList<>();
    private final Set<Integer> tables = new HashSet<>();
    private final Map<String, Source<?>> sources = new TreeMap<>();
    private final Map<String, Sink<?>> sinks = new TreeMap<>();

    private final Map<String, Path> refusedFolders = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private Optional<StreamDefaults> chosenDefaults = Optional.empty();
    private volatile StreamDefaults storedDefaults = StreamDefaults.CURRENT;
    private volatile UploadPause uploadPause = UploadPause.DAY;

    public static StreamException mistake(String message) {
        return new StreamException(StreamException.Kind.PROGRAM, message);
    }

    /// Checks a name that becomes part of stored keys.
    public static String name(String what, String name) {
        if (!NAME.matcher(name).matches()) {
            throw mistake(
                    "the name of " + what + " must have 1 to 50 letters, digits, '-' and '_', was '" + name + "'");
        }
        return name;
    }

    /// Checks a duration.
    public static long millis(String what, Duration duration, long min) {
        if (duration.compareTo(Duration.ofMillis(min)) < 0 || duration.compareTo(DURATION_MAX) > 0) {
            throw mistake(what + " must be from " + min + " ms to 100 years, was " + duration);
        }
        return duration.toMillis();
    }

    public List<Step> steps() {
        return steps;
    }

    public List<InputRules> inputs() {
        return inputs;
    }

    public Map<String, Source<?>> sources() {
        return sources;
    }

    public Map<String, Sink<?>> sinks() {
        return sinks;
    }

    public Source<Object> source(Step input) {
        Source<Object> source = Erasure.of(Objects.requireNonNull(sources.get(input.name())));
        return onlyFeedsTables(input) ? source.asTable() : source;
    }

    /// Notes a step whose events are the rows of a joined table without times.
    public void table(Step rows) {
        tables.add(rows.index());
    }

    private boolean onlyFeedsTables(Step step) {
        List<Step> readers = steps.stream()
                .filter(other -> other.inputs().contains(step.index()) && !(other.work() instanceof Step.Aside))
                .toList();
        return tables.contains(step.index())
                || (!readers.isEmpty()
                        && readers.stream()
                                .allMatch(other -> other.work() instanceof Step.Transform && onlyFeedsTables(other)));
    }

    /// The steps in the background whose results reach a step.
    public List<Step> backgroundBefore(Step step) {
        return step.inputs().stream()
                .map(steps::get)
                .flatMap(input ->
                        Stream.concat(Stream.of(input).filter(Step::isInBackground), backgroundBefore(input).stream()))
                .distinct()
                .toList();
    }

    /// The folders for results that a sink refuses, by the name of their output.
    public Map<String, Path> refusedFolders() {
        return refusedFolders;
    }

    /// Those that the user has chosen, or else those of the checkpoint.
    public StreamDefaults defaults() {
        return chosenDefaults.orElse(storedDefaults);
    }

    public void choose(Optional<StreamDefaults> defaults) {
        chosenDefaults = defaults;
    }

    /// Takes the rules of a checkpoint.
    public void restore(StreamDefaults defaults, UploadPause pause) {
        storedDefaults = defaults;
        uploadPause = pause;
    }

    public boolean readsBucket(Step input) {
        return source(input).kind().equals(BucketReader.SOURCE_KIND);
    }

    /// Whether events with times come from a bucket, and the program has not said how far its uploads are apart.
    public boolean hasUnknownPauses() {
        return inputs.stream().anyMatch(input -> input.isTimed() && !input.knowsPauses() && readsBucket(input.step()));
    }

    /// What the job assumes if it [#hasUnknownPauses].
    public UploadPause uploadPause() {
        return uploadPause;
    }

    /// What the job's user should know about its steps.
    public Set<String> notes() {
        return notes;
    }

    public Sink<Object> sink(Step output) {
        return Erasure.of(Objects.requireNonNull(sinks.get(output.name())));
    }

    /// The names of the steps of a kind, such as `input` or `output`.
    public List<String> names(String kind) {
        return steps.stream()
                .filter(step -> step.kind().equals(kind))
                .map(Step::name)
                .toList();
    }

    public InputRules input(String name, DataType<?> type) {
        inputs.add(new InputRules(add("input", name("an input", name), List.of(), false, new Step.Read(type))));
        return inputs.getLast();
    }

    /// The input from which all events of a step come directly.
    public InputRules inputOf(Step step) {
        if (step.work() instanceof Step.Transform && step.inputs().size() == 1) {
            return inputOf(steps.get(step.inputs().getFirst()));
        }
        return inputs.stream()
                .filter(input -> input.step().index() == step.index())
                .findAny()
                .orElseThrow(() -> mistake("timedBy follows " + step.label() + "; move it before that step"));
    }

    public Step timing(Step input, Function<StepContext, Operator> operator) {
        return add("time", "", List.of(input), true, new Step.Transform(operator));
    }

    public Step stateless(String kind, List<Step> from, Function<StepContext, Operator> operator) {
        return add(kind, "", from, from.stream().allMatch(Step::isTimed), new Step.Transform(operator));
    }

    public Step keyed(String kind, String name, Step input, boolean isTimed, KeyedOperator.Blueprint blueprint) {
        return add(kind, name("a state", name), List.of(input), isTimed, new Step.Keep(blueprint));
    }

    public Step aside(String kind, Step of) {
        return add(kind, of.name(), List.of(of), false, new Step.Aside());
    }

    public void output(String name, Step input, DataType<?> type) {
        add("output", name("an output", name), List.of(input), false, new Step.Write(type, Codecs.of(type.type())));
    }

    private Step add(String kind, String name, List<Step> from, boolean isTimed, Step.Work work) {
        Step step = new Step(
                steps.size(), kind, name, from.stream().map(Step::index).toList(), isTimed, work);
        for (Step other : steps) {
            if (other.label().equals(step.label())
                    || (work instanceof Step.Keep
                            && other.work() instanceof Step.Keep
                            && other.stateId() == step.stateId())) {
                throw mistake(
                        "the program already has the " + other.label() + "; choose another name than '" + name + "'");
            }
        }
        steps.add(step);
        return step;
    }

    /// The shape of everything that a checkpoint may store, by the label of its step.
    public Map<String, Shape> shapes() {
        Map<String, Shape> shapes = new LinkedHashMap<>();
        for (Step step : steps) {
            switch (step.work()) {
                case Step.Read _ ->
                    shapes.put(
                            step.label(),
                            new Shape().with("source", source(step).kind()));
                case Step.Keep keep ->
                    shapes.put(step.label(), keep.blueprint().shape().with("step", step.kind()));
                case Step.Write write -> shapes.put(step.label(), new Shape().with("result", write.codec()));
                case Step.Transform _, Step.Aside _ -> {}
            }
        }
        return shapes;
    }

    /// Differs between most versions of a program, so that the nodes of a job can compare theirs.
    public long fingerprint() {
        return StableHash.of(
                steps.stream().map(step -> step.label() + step.inputs()).toList() + " " + shapes());
    }
}
