package dev.hypha.durable.console;

import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableOperator;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;

/// Finds the call that a request names, and the user's rights for it. It asks with the console's own rights, because a
/// user may control what it may not see.
record CallAccess(DurableOperator operator) {
    /// The id in a query; empty if the parameter is missing. An id that matches exactly goes first. Otherwise the
    /// whitespace at its ends is taken for a slip in copying. That of an order is in its body, and stays as it is.
    String idOf(ApiRequest request, QueryParameter<String> parameter) {
        String given = request.exactQuery(parameter.name()).orElse("");
        String stripped = given.strip();
        return stripped.equals(given) || statusOf(given).isPresent() ? given : stripped;
    }

    /// The same for a call that the user must see.
    String visibleId(ApiRequest request, QueryParameter<String> parameter) {
        String id = idOf(request, parameter);
        if (id.isEmpty() || !UserRights.inGeneral(request.user()).has(Permission.READ_STATE)) {
            rights(request, id).requireSight();
        }
        return id;
    }

    UserRights rights(ApiRequest request, String id) {
        Optional<CallStatus> found = id.isEmpty() ? Optional.empty() : statusOf(id);
        if (found.isEmpty()) {
            UserRights.inGeneral(request.user()).requireAnySight();
            throw id.isEmpty()
                    ? ApiException.Kind.INVALID.because("id is missing; GET /durable/calls lists the ids")
                    : unknown(id);
        }
        UserRights rights = UserRights.of(request.user(), found.get().function(), ownerOf(id));
        return found.get()
                .parent()
                .flatMap(this::statusOf)
                .map(it -> rights.asStepOf(it.function()))
                .orElse(rights);
    }

    Optional<CallStatus> statusOf(String id) {
        return operator.describe(id).map(DurableOperator.Details::status);
    }

    Optional<String> ownerOf(String id) {
        return Optional.ofNullable(operator.owners(List.of(id)).get(id));
    }

    static ApiException unknown(String id) {
        return ApiException.Kind.NOT_FOUND.because(
                "there is no durable call '" + id + "'; GET /durable/calls lists them");
    }
}
