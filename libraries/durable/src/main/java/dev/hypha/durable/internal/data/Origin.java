package dev.hypha.durable.internal.data;

import dev.hypha.durable.DurableException;
import dev.hypha.security.Identity;
import dev.hypha.spi.TraceContext;
import java.util.List;
import java.util.Optional;

/// Where a call comes from.
///
/// @param node gets a message when the call has ended, because it may wait for it; empty for an occurrence of a
///     schedule
/// @param callers the URIs of the identities on whose behalf it runs
/// @param trace the span in which it was submitted
public record Origin(String node, List<String> callers, Optional<TraceContext> trace) {
    /// The column `callers`.
    public static String writeCallers(List<String> callers) {
        return callers.isEmpty() ? "[]" : Json.write(callers);
    }

    /// Reads the column `callers`.
    ///
    /// @throws DurableException if the column is damaged; the call must not run with fewer checks then
    public static List<String> readCallers(String json) {
        try {
            List<String> callers = json.equals("[]") ? List.of() : List.of(Json.read(json, String[].class));
            return callers.stream().map(each -> new Identity(each).uri()).toList();
        } catch (RuntimeException e) {
            throw Errors.damaged("the callers of the call cannot be read");
        }
    }

    /// The column `trace`: the headers `traceparent` and `tracestate`, with a space between them.
    public String writeTrace() {
        return trace.map(it -> it + (Names.isStorable(it.state()) ? " " + it.state() : " "))
                .orElse("");
    }

    /// A damaged trace is ignored.
    public static Optional<TraceContext> readTrace(String text) {
        int space = text.indexOf(' ');
        if (space < 0 || text.length() - space > TraceContext.STATE_LENGTH_MAX + 1) {
            return Optional.empty();
        }
        return TraceContext.parse(text.substring(0, space))
                .map(it -> new TraceContext(
                        it.traceIdHigh(), it.traceIdLow(), it.spanId(), it.flags(), text.substring(space + 1)));
    }
}
