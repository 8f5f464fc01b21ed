package dev.hypha.core;

import dev.hypha.core.internal.caller.CallerState;
import dev.hypha.core.internal.caller.EncodedArguments;
import dev.hypha.core.internal.caller.RepeatedArguments;
import dev.hypha.core.internal.code.InlineValues;
import dev.hypha.core.internal.code.Isolation;
import dev.hypha.core.internal.code.Unit;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.transport.OutgoingBody;
import org.jspecify.annotations.Nullable;

/// Keeps the arguments of a spawned call as they were at `spawn`, for all its attempts: as a copy, or encoded.
final class SpawnArguments {
    private SpawnArguments() {}

    /// The arguments as they were when the call was spawned, unless they are encoded.
    static Object of(SpawnedCall<?> call) {
        @Nullable Object saved = call.known().savedArguments();
        return saved == null ? call.call().arguments() : saved;
    }

    /// Copies arguments that can change, unless that has been done. It must happen before `spawn` returns if they are
    /// needed after that.
    static void save(SpawnedCall<?> call) {
        FunctionDescriptor<?, ?> function = call.call().function();
        if (!function.traits().argumentsImmutable()
                && call.encoded == null
                && call.known().savedArguments() == null
                && !call.isDone()) {
            call.extras()
                    .saveArguments(call.origin()
                            .isolation()
                            .arguments(function, call.call().arguments()));
        }
    }

    /// Gives a new call the arguments that an idempotent one had at `spawn`. That one must have been placed.
    ///
    /// @return false if they cannot be read, as when that call has just ended and released them
    static boolean copy(SpawnedCall<?> from, SpawnedCall<?> to) {
        FunctionDescriptor<?, ?> function = from.call().function();
        if (function.traits().argumentsImmutable()) {
            return true;
        }
        @Nullable EncodedArguments encoded = from.encoded;
        @Nullable Object saved = from.known().savedArguments();
        try {
            if (encoded != null) {
                to.extras().saveArguments(encoded.decode(function, from.origin().values()));
            } else if (saved != null) {
                to.extras().saveArguments(from.origin().isolation().arguments(function, saved));
            }
            return encoded != null || saved != null;
        } catch (RuntimeException | OutOfMemoryError e) {
            return false;
        }
    }

    /// Returns the arguments of a call as a unit's function needs them.
    @SuppressWarnings("ReferenceEquality") // descriptors are equal by identity
    static Object forUnit(Unit unit, FunctionDescriptor<?, ?> function, SpawnedCall<?> call) {
        @Nullable EncodedArguments encoded = call.encoded;
        if (encoded != null) { // it was on another node, and the program may have changed its arguments since
            return encoded.decode(function, unit.values());
        }
        boolean hasCallersClasses =
                unit.isClassPath() || function == call.call().function();
        if (!hasCallersClasses || call.mayRunAgain()) {
            save(call);
        }
        if (hasCallersClasses) {
            @Nullable Object saved = call.known().savedArguments();
            return saved != null
                    ? saved
                    : unit.isolation().arguments(call.call().function(), of(call));
        }
        WireWriter out = Isolation.writer(call.origin().values());
        encode(call, out, null);
        return function.readArguments(new WireReader(unit.values(), out.buffer().flip()));
    }

    /// Encodes the arguments now if they may change before the frame is written, or take long.
    static void prepare(SpawnedCall<?> call, CallerLink link) {
        FunctionDescriptor<?, ?> function = call.call().function();
        @Nullable EncodedArguments before = call.encoded;
        @Nullable ValueCodec agreed = agreed(call, link);
        if (before == null
                ? InlineValues.writesArguments(function, call.origin().valuesFor(agreed))
                : before.suit(agreed)) {
            return;
        }
        if (before != null) { // this node has other definitions than the last one
            call.extras().saveArguments(before.decode(function, call.origin().values()));
            release(call);
        }
        OutgoingBody body = link.connection().newBody();
        try {
            write(call, body, agreed);
        } catch (RuntimeException | Error e) {
            body.close();
            throw e;
        }
        call.encoded = new EncodedArguments(body, agreed);
    }

    /// Encodes the arguments for another node.
    static void write(SpawnedCall<?> call, WireWriter out, @Nullable ValueCodec agreed) {
        int start = out.buffer().position();
        encode(call, out, agreed);
        int bytes = out.buffer().position() - start;
        if (bytes >= RepeatedArguments.BYTES_MIN && CallerState.attempt(call.state()) == 0) { // no retry or move
            RepeatedArguments repeated = call.dispatcher.attempts().repeatedArguments;
            repeated.sent(
                    call.call().function().name(),
                    of(call),
                    bytes,
                    call.origin().valuesFor(agreed));
        }
    }

    @SuppressWarnings("unchecked") // the call was made with this function's own argument record
    private static void encode(SpawnedCall<?> call, WireWriter out, @Nullable ValueCodec agreed) {
        ((FunctionDescriptor<Object, ?>) call.call().function())
                .writeArguments(of(call), call.origin().writer(out, agreed));
    }

    /// A unit on the callee has types of its own, on which nothing was agreed.
    static @Nullable ValueCodec agreed(SpawnedCall<?> call, CallerLink link) {
        return call.call().unit().isEmpty() ? link.agreed() : null;
    }

    static void release(SpawnedCall<?> call) {
        @Nullable EncodedArguments arguments = call.encoded;
        if (arguments != null) {
            call.encoded = null;
            arguments.release();
        }
    }
}
