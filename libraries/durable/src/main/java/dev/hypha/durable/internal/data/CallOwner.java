package dev.hypha.durable.internal.data;

import dev.hypha.durable.DurableException;
import dev.hypha.security.internal.rights.Owner;
import java.util.List;
import java.util.Optional;

/// The owner of a call or a schedule, as it is stored.
///
/// @param callers the URIs of those on whose behalf it runs; empty for a worker's own program
/// @param worker the URI of that worker; empty if it has no certificate, or an earlier release has stored the call
public record CallOwner(List<String> callers, Optional<String> worker) {
    /// Nobody has this identity, so only those with rights to the work of others reach the call.
    private static final CallOwner DAMAGED = new CallOwner(List.of("hypha:damaged"), Optional.empty());

    /// Reads the columns of these names.
    public static CallOwner read(String callers, String options) {
        try {
            List<String> chain = Origin.readCallers(callers);
            return new CallOwner(chain, chain.isEmpty() ? OptionNote.WORKER.in(options) : Optional.empty());
        } catch (DurableException e) {
            return DAMAGED;
        }
    }

    /// The column `options` of a call of this owner.
    public String notedIn(String options) {
        return OptionNote.WORKER.set(options, worker);
    }

    public EncodedCall notedIn(EncodedCall call) {
        return new EncodedCall(call.kind(), notedIn(call.options()), call.arguments());
    }

    public Owner forPolicy() {
        return Owner.ofUris(worker.map(List::of).orElse(callers));
    }

    /// What lists and timelines show.
    public Optional<String> name() {
        return Optional.of(forPolicy().name()).filter(it -> !it.isEmpty());
    }
}
