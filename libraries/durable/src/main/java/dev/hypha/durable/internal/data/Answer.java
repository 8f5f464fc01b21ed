package dev.hypha.durable.internal.data;

import dev.hypha.durable.DurableException;
import java.util.Optional;

/// The answer to a request, as a worker sends it and as a parent's journal stores it.
///
/// @param json the value, if there is no refusal
public record Answer(String json, Optional<Refusal> refusal) {
    /// A [DurableException].
    public record Refusal(DurableException.Kind kind, String code, String message) {
        public DurableException exception() {
            return new DurableException(kind, code, message);
        }
    }

    public static Answer of(Object value) {
        return new Answer(Json.write(value), Optional.empty());
    }

    public static Answer refusing(DurableException e) {
        return new Answer("", Optional.of(new Refusal(e.kind(), e.code(), Errors.withoutCode(e))));
    }

    public <T> T orThrow(Class<T> type) {
        if (refusal.isPresent()) {
            throw refusal.get().exception();
        }
        return Json.read(json, type);
    }
}
