package dev.hypha.durable.internal.data;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.durable.DurableException;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.DataFiles;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A [Call] as it is stored.
///
/// @param options the JSON of [StoredOptions]
public record EncodedCall(CallKind kind, String options, CheckedBytes arguments) {
    public static final int ARGUMENT_BYTES_MAX = 1 << 20;
    private static final int FIRST_BYTES = 128;

    /// Encodes a call.
    ///
    /// @param ancestorLanes the lanes that the ancestors of a step hold
    /// @throws DurableException if the call cannot be stored
    public static EncodedCall of(Call<?> call, List<String> ancestorLanes, CallHost host) {
        refuseIf(call.retries().hasConditions(), call, "RetryRules.unless", "name exceptions with except(...)");
        refuseIf(
                !call.placement().strategy().equals(Strategy.LEAST_LOADED),
                call,
                "a placement's strategy",
                "workers take calls themselves, so select them by labels, or keep an order with a Limit");
        refuseIf(call.options().idempotencyKey().isPresent(), call, "an idempotencyKey", "its id does the same");
        refuseIf(call.options().resumedFrom().isPresent(), call, "Call.resuming", "pass the state as an argument");
        CheckedBytes arguments;
        try {
            arguments = write(call.function(), call.arguments(), host.valuesOf(call.function()));
        } catch (RuntimeException e) {
            throw Errors.badValue("the arguments of " + call.function().name() + " cannot be stored: " + reason(e));
        }
        CallKind kind = CallKind.of(call, host.unitOf(call.function()).orElse(""));
        EncodedCall encoded = new EncodedCall(kind, StoredOptions.write(call, ancestorLanes), arguments);
        encoded.checkSize();
        return encoded;
    }

    public void checkSize() {
        if (arguments.size() > ARGUMENT_BYTES_MAX) {
            throw Errors.tooLarge("the arguments of " + kind.function(), arguments.size(), ARGUMENT_BYTES_MAX);
        }
        int optionBytes = options.length() + kind.placement().length();
        if (optionBytes > ARGUMENT_BYTES_MAX) {
            throw Errors.tooLarge("the options of " + kind.function(), optionBytes, ARGUMENT_BYTES_MAX);
        }
    }

    private static void refuseIf(boolean present, Call<?> call, String option, String remedy) {
        if (present) {
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-005",
                    "the call of " + call.function().name() + " has " + option + ", which a durable call cannot have; "
                            + remedy);
        }
    }

    @SuppressWarnings("unchecked") // the arguments were made by or for this function
    private static CheckedBytes write(FunctionDescriptor<?, ?> function, Object arguments, ValueCodec values) {
        if (function.declaredOptions().hasFiles()) { // a result would be refused only after its function has run
            throw new WireException(DataFiles.refusalOfLasting("a durable call"));
        }
        if (function.declaredOptions().hasKeptValues()) {
            throw new WireException(
                    "HYP-PIPE-005 a durable call cannot take or return a Kept or Buckets, which end with"
                            + " their pipeline; open the pipeline within the durable function");
        }
        WireWriter out = new WireWriter(values.forStore((_, _) -> {}), ByteBuffer.allocate(FIRST_BYTES));
        ScopedValue.where(SharedValues.STORING, true)
                .run(() -> ((FunctionDescriptor<Object, ?>) function).writeArguments(arguments, out));
        return CheckedBytes.of(out.buffer().flip());
    }

    /// Makes the call again.
    ///
    /// @param function the one whose id is stored
    /// @throws DurableException if the row is damaged, or this version of the code cannot read it
    public <A, R> Call<R> read(FunctionDescriptor<A, R> function, ValueCodec values) {
        A read = readArguments(function, values.forStore((_, _) -> {}));
        try {
            Call<R> call = StoredOptions.read(options).applyTo(Call.of(function, read));
            call = kind.unit().isEmpty() ? call : call.in(kind.unit());
            call = kind.priority() == 0 ? call : call.priority(kind.priority());
            return kind.placement().isEmpty() ? call : placed(call, kind.readPlacement());
        } catch (RuntimeException e) {
            throw Errors.damaged("the options of the call cannot be read (" + reason(e) + ")");
        }
    }

    private <A> A readArguments(FunctionDescriptor<A, ?> function, ValueCodec values) {
        WireReader in = new WireReader(values, arguments.content("the arguments"));
        try {
            A read = function.readArguments(in);
            in.expectEnd();
            return read;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw new DurableException(
                    DurableException.Kind.UNUSABLE,
                    Errors.UNREADABLE,
                    "this version of " + function.name() + " cannot read the stored arguments: " + reason(e)
                            + ". Deploy a version that can, and retry the call");
        }
    }

    /// The stored needs override those of the function, as they did when the call was submitted.
    private static <R> Call<R> placed(Call<R> bare, Placement stored) {
        Call<R> call = bare.on(stored);
        for (var each : stored.rules().resources().entrySet()) {
            long amount = each.getValue();
            if (each.getKey().equals(NeedResources.PROCESSORS)) {
                call = call.processors(Math.toIntExact(amount));
            } else if (each.getKey().equals(NeedResources.MEMORY)) {
                call = call.memory(amount);
            } else if (NeedResources.isLimit(each.getKey())) {
                call = call.maxPerNode(Math.toIntExact(amount));
            }
        }
        return call;
    }

    /// Whether both calls are of one function in one unit, whatever their signatures and versions.
    public boolean hasNameOf(EncodedCall other) {
        return kind.function().equals(other.kind.function())
                && UnitNames.nameOf(kind.unit()).equals(UnitNames.nameOf(other.kind.unit()));
    }

    /// Compares these arguments with those of a new call, by the rules of [ValueComparison].
    ///
    /// @param function the one whose id is stored
    /// @return the parameter that differs
    public Optional<String> differenceTo(
            FunctionDescriptor<?, ?> function, EncodedCall other, Call<?> otherCall, ValueCodec values) {
        if (kind.functionId() == other.kind.functionId() && arguments.equals(other.arguments)) {
            return Optional.empty();
        }
        Map<Class<?>, Set<String>> fields = new HashMap<>();
        Object stored = readArguments(function, values.forStore(fields::put));
        return stored.equals(otherCall.arguments())
                ? Optional.empty()
                : new ValueComparison(fields, values)
                        .firstDifference(stored, other.readArguments(otherCall.function(), values));
    }

    /// The options for people.
    public String describeOptions() {
        List<String> parts = new ArrayList<>();
        try {
            StoredOptions stored = StoredOptions.read(options);
            stored.name().ifPresent(name -> parts.add("named " + name));
            if (!kind.unit().isEmpty()) {
                parts.add("in " + kind.unit());
            }
            if (!kind.placement().isEmpty()) {
                parts.add("on " + kind.readPlacement());
            }
            stored.timeout().ifPresent(time -> parts.add("within " + time));
            stored.progressTimeout().ifPresent(time -> parts.add("progress timeout " + time));
            stored.retries().ifPresent(retries -> {
                parts.add("up to " + retries.policy().attempts() + " attempts"
                        + (retries.evenAfterTimeout() ? ", also after a timeout" : "")
                        + (retries.except().isEmpty() ? "" : " except " + String.join(", ", retries.except())));
            });
        } catch (RuntimeException e) {
            parts.add("damaged");
        }
        if (kind.priority() != 0) {
            parts.add("priority " + kind.priority());
        }
        return String.join(", ", parts);
    }

    static String reason(Throwable e) {
        return ThrowableData.of(e).headline();
    }
}
