package dev.hypha.durable.internal;

import dev.hypha.TaskContext;
import dev.hypha.durable.DurableException;
import dev.hypha.security.Identity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes requests on behalf of some identities.
///
/// @param askers without this node
record Requester(DurableService service, List<Identity> askers) {
    /// Acts for the callers of the function that runs on this thread, if one does.
    static Requester current(DurableService service) {
        return new Requester(
                service,
                TaskContext.isBound()
                        ? TaskContext.current().callerIdentities().stream()
                                .map(Identity::new)
                                .toList()
                        : List.of());
    }

    Requester and(List<Identity> more) {
        return new Requester(
                service,
                Stream.concat(askers.stream(), more.stream()).distinct().toList());
    }

    <T> T ask(Request<T> request, Class<T> type) {
        return service.ask(request, type, askers);
    }

    /// Returns empty if the id of the request is unknown.
    <T> Optional<T> askIfKnown(Request<T> request, Class<T> type) {
        try {
            return Optional.of(ask(request, type));
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
