package dev.hypha.core.internal.remember;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import java.nio.ByteBuffer;
import java.util.SortedMap;

/// What identifies a call in every run of a program: 128 bits of the SHA-256 of its function's id, its unit, the node
/// to which it is pinned, and its arguments.
public record CallKey(long high, long low) {
    static CallKey of(Call<?> call, ValueCodec values) {
        return of(call, call.function(), new CanonicalValues(values, CanonicalValues::hasNoOrder));
    }

    /// The key that the call has in the first format of results.
    static CallKey ofFirstFormat(Call<?> call, ValueCodec values) {
        return of(call, call.function(), new CanonicalValues(values, CanonicalValues::isNotSequenced));
    }

    private static <A> CallKey of(Call<?> call, FunctionDescriptor<A, ?> function, CanonicalValues values) {
        @SuppressWarnings("unchecked") // a call has the arguments of its function
        A arguments = (A) call.arguments();
        ByteBuffer hash = values.hash(out -> {
            out.writeLong(function.id());
            out.writeString(call.unit().orElse(""));
            out.writeString(call.placement().rules().node().map(NodeId::name).orElse(""));
            function.writeArguments(arguments, out);
        });
        return new CallKey(hash.getLong(), hash.getLong());
    }

    /// The key of the same call with the values of context propagators, on which its result may depend.
    CallKey with(SortedMap<String, String> propagated, ValueCodec values) {
        if (propagated.isEmpty()) {
            return this;
        }
        ByteBuffer hash = new CanonicalValues(values, CanonicalValues::hasNoOrder).hash(out -> {
            out.writeLong(high);
            out.writeLong(low);
            propagated.forEach((name, value) -> {
                out.writeString(name);
                out.writeString(value);
            });
        });
        return new CallKey(hash.getLong(), hash.getLong());
    }

    /// Equal calls may have different results, as in a random simulation, so each has its own key.
    CallKey repeated(int earlierCalls) {
        return new CallKey(high, low + earlierCalls);
    }
}
