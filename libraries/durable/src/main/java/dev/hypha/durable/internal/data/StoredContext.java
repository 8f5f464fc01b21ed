package dev.hypha.durable.internal.data;

import dev.hypha.core.internal.bridge.CallerContext;
import dev.hypha.durable.DurableException;
import java.util.SortedMap;

/// What a call has taken from the thread that submitted it, as an [OptionNote].
///
/// @param log the entries of the log context
/// @param propagated the values of context propagators
public record StoredContext(int version, SortedMap<String, String> log, SortedMap<String, String> propagated) {
    private static final int VERSION = 1;

    public static EncodedCall addTo(EncodedCall call, CallerContext context) {
        return context.isEmpty()
                ? call
                : OptionNote.CONTEXT.addTo(
                        call, Json.write(new StoredContext(VERSION, context.entries(), context.propagated())));
    }

    /// The context of a stored call.
    ///
    /// @throws DurableException if it cannot be read; the call must not run for another tenant then
    public static CallerContext in(EncodedCall call) {
        return OptionNote.CONTEXT.in(call.options()).map(StoredContext::read).orElse(CallerContext.NONE);
    }

    private static CallerContext read(String json) {
        try {
            StoredContext stored = Json.read(json, StoredContext.class);
            if (stored.version == VERSION) {
                return new CallerContext(stored.log, stored.propagated);
            }
        } catch (RuntimeException e) {
            // The message could show a value.
        }
        throw Errors.damaged("the context of the call is damaged, or of a later release");
    }
}
