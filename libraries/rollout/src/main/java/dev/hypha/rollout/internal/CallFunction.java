package dev.hypha.rollout.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.Placement;
import dev.hypha.core.FunctionInfo;
import dev.hypha.rollout.spi.Step;
import dev.hypha.rollout.spi.StepContext;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.text.Options;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The step `call`: runs a distributed function, and in a rollback another one with the same arguments.
final class CallFunction implements Step {
    private final Optional<StepRights> rights = StepRights.current();
    private final Optional<Call<?>> call;
    private final Optional<Call<?>> undo;

    CallFunction(Options options, Collection<FunctionDescriptor<?, ?>> known, AllowList allowed) {

        String selector = options.text("selector", "");
        Placement placement = selector.isEmpty() ? Placement.ANY : Placement.selecting(selector);
        Map<String, Object> arguments = options.map("arguments");
        Function<String, Optional<Call<?>>> read = key -> find(options, key, known, allowed)
                .flatMap(function -> describe(function, arguments, options))
                .map(it -> it.on(placement));
        this.call = read.apply("function");
        this.undo = options.value("undo").flatMap(_ -> read.apply("undo"));
    }

    private static Optional<FunctionDescriptor<?, ?>> find(
            Options options, String key, Collection<FunctionDescriptor<?, ?>> known, AllowList allowed) {
        String name = options.text(key);
        List<FunctionDescriptor<?, ?>> found = known.stream()
                .filter(each -> each.name().equals(name) && !FunctionInfo.isInternal(name))
                .toList();
        if (found.size() != 1) {
            options.problem(
                    key,
                    "must be the full name of one function on the driver, but " + found.size() + " are named '" + name
                            + "'; see 'hypha fn ls'");
            return Optional.empty();
        } else if (!found.getFirst().traits().idempotent()) {
            options.problem(
                    key,
                    "must be idempotent, because another driver may repeat the step; pass ${step.key} to " + name
                            + ", and declare it so");
        }
        allowed.check(options, key, "function:" + name);
        return Optional.of(found.getFirst());
    }

    private static <A> Optional<Call<?>> describe(
            FunctionDescriptor<A, ?> function, Map<String, Object> arguments, Options options) {
        JavaType type = Texts.JSON.getTypeFactory()
                .findTypeParameters(Texts.JSON.constructType(function.getClass()), FunctionDescriptor.class)[0];
        List<String> names = Stream.of(type.getRawClass().getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        if (!arguments.keySet().equals(Set.copyOf(names))) {
            options.problem(
                    "arguments", "must be " + names + " for " + function.name() + ", were " + arguments.keySet());
            return Optional.empty();
        }
        try {
            return Optional.of(Call.of(function, Texts.JSON.<A>readValue(Texts.json(arguments), type)));
        } catch (JsonProcessingException e) {
            options.problem("arguments", "do not fit " + function.name() + ": " + e.getOriginalMessage());
            return Optional.empty();
        }
    }

    boolean callsTheSameAs(Step step) {
        return step instanceof CallFunction other && functionName().equals(other.functionName());
    }

    private Optional<String> functionName() {
        return call.map(it -> it.function().name());
    }

    @Override
    public void run(StepContext context) throws InterruptedException {
        await(call.orElseThrow(), context);
    }

    @Override
    public void restore(StepContext context) throws InterruptedException {
        if (undo.isPresent()) {
            await(undo.get(), context);
        }
    }

    private void await(Call<?> described, StepContext context) throws InterruptedException {
        JoinHandle<?> handle = rights.orElseThrow().spawn(described.named(context.key()));
        context.progress("task " + handle.id() + " runs " + described.function().name());
        try {
            handle.join();
        } finally {
            handle.cancel();
        }
    }

    @Override
    public List<Difference> preview(Map<String, byte[]> assumed) {
        return call.stream()
                .map(it -> new Difference(
                        "a call of " + it.function().name(),
                        Optional.empty(),
                        Optional.of(it.arguments().toString().replaceFirst("^\\w+", ""))))
                .toList();
    }
}
