package dev.hypha.durable.internal.worker;

import dev.hypha.Call;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Origin;
import dev.hypha.durable.internal.data.StoredContext;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.security.Identity;
import dev.hypha.spi.FunctionDescriptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// What a run reads from its claim before the function starts.
record DecodedCall(Call<?> call, List<Identity> callers, CallerContext context, Optional<ByteBuffer> checkpoint) {
    /// Reads a claim.
    ///
    /// @throws dev.hypha.durable.DurableException if the row is damaged, or this code cannot read it
    static DecodedCall of(Claim claim, Claimer.Code code, CallHost host) {
        FunctionDescriptor<?, ?> function = code.function();
        if (claim.call().kind().functionId() != function.id()) {
            throw Errors.damaged("the row of the call is missing, or names another function than its queue");
        }
        List<Identity> callers =
                Origin.readCallers(claim.callers()).stream().map(Identity::new).toList();
        Optional<ByteBuffer> checkpoint = claim.checkpoint().map(bytes -> bytes.content("the checkpoint"));
        Call<?> stored = claim.call().read(function, host.valuesOf(function));
        Call<?> read = code.version().isPresent() ? stored.in(code.version().get()) : stored;
        Call<?> named = read.name().isPresent() ? read : read.named(claim.id().isBlank() ? "durable" : claim.id());
        return new DecodedCall(named, callers, StoredContext.in(claim.call()), checkpoint);
    }
}
