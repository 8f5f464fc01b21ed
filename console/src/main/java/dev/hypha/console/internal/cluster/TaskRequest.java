package dev.hypha.console.internal.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.console.spi.ApiException;
import dev.hypha.core.FunctionInfo;
import dev.hypha.spi.FunctionDescriptor;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A call as a user describes it in JSON.
///
/// @param function the function's name, or its id if several functions have that name
/// @param arguments an object with the names of the parameters, or an array in their order
/// @param attempts how often it is tried, in total
/// @param selector selects nodes by their labels
/// @param node the only node that may run it
/// @param tolerations the keys of the taints that it tolerates
/// @param resources the amounts that it holds while it runs
record TaskRequest(
        String function,
        Optional<JsonNode> arguments,
        Optional<String> name,
        Optional<Duration> timeoutSeconds,
        Optional<Integer> attempts,
        Optional<Integer> priority,
        Optional<String> selector,
        Optional<String> node,
        Optional<List<String>> tolerations,
        Optional<Map<String, Long>> resources,
        Optional<String> unit) {
    /// The functions of applications that have a name or an id.
    static List<FunctionDescriptor<?, ?>> functions(Collection<FunctionDescriptor<?, ?>> known, String nameOrId) {
        return known.stream()
                .filter(each -> each.name().equals(nameOrId) || id(each).equals(nameOrId))
                .filter(each -> !FunctionInfo.isInternal(each.name()))
                .toList();
    }

    private static String id(FunctionDescriptor<?, ?> function) {
        return HexFormat.of().toHexDigits(function.id());
    }

    /// Finds the function that is meant.
    FunctionDescriptor<?, ?> among(Collection<FunctionDescriptor<?, ?>> known) {
        List<FunctionDescriptor<?, ?>> found = functions(known, function.strip());
        if (found.isEmpty()) {
            throw ApiException.Kind.INVALID.because(
                    "the console has no function '" + function
                            + "'; use a full name from GET /functions, and start the console with the function's jar: --class-path JARS");
        }
        if (found.size() > 1) {
            throw ApiException.Kind.INVALID.because(
                    "several functions are named '" + function + "'; use one of their ids: "
                            + found.stream()
                                    .map(each -> id(each) + " for " + each.signature())
                                    .collect(Collectors.joining(", ")));
        }
        return found.getFirst();
    }

    <A, R> Call<R> call(FunctionDescriptor<A, R> descriptor) {
        Call<R> call = Call.of(descriptor, Values.arguments(descriptor, arguments));
        try {
            call = call.on(placement()).priority(priority.orElse(0));
            call = attempts.isPresent() ? call.retrying(RetryPolicy.upTo(attempts.get())) : call;
            call = timeoutSeconds.map(call::within).orElse(call);
            call = unit.map(call::in).orElse(call);
            return name.map(call::named).orElse(call);
        } catch (IllegalArgumentException e) {
            throw ApiException.Kind.INVALID.because(String.valueOf(e.getMessage()));
        }
    }

    private Placement placement() {
        Placement placement = selector.map(Placement::selecting).orElse(Placement.ANY);
        for (String taint : tolerations.orElse(List.of())) {
            placement = placement.tolerating(taint);
        }
        for (Map.Entry<String, Long> resource : resources.orElse(Map.of()).entrySet()) {
            placement = placement.requiring(resource.getKey(), resource.getValue());
        }
        return node.map(NodeId::new).map(placement::pinnedTo).orElse(placement);
    }
}
