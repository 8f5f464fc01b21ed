package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/// A field of the column `options` that says whose a call is. It is there because all releases pass that column on
/// unchanged, from a schedule to its runs too, and ignore the fields that they do not know.
public enum OptionNote {
    /// The identity of the worker whose own program owns the call. In `callers`, earlier releases would require a rule.
    WORKER("worker"),

    /// The function of the workflow that a compensation undoes, which may be deleted before it.
    UNDOES("undoes"),
    /// The application that has declared a schedule.
    APPLICATION("application"),
    /// A [StoredContext].
    CONTEXT("context");

    private final String field;

    OptionNote(String field) {
        this.field = field;
    }

    /// Gives the next call of a workflow the notes of its current one.
    public static EncodedCall passOn(EncodedCall current, EncodedCall next) {
        String options = next.options();
        for (OptionNote each : values()) {
            options = each.set(options, each.in(current.options()));
        }
        return new EncodedCall(next.kind(), options, next.arguments());
    }

    public EncodedCall addTo(EncodedCall call, String value) {
        return new EncodedCall(call.kind(), set(call.options(), Optional.of(value)), call.arguments());
    }

    /// Damaged options have none. Their call never runs.
    public Optional<String> in(String options) {
        return options.contains(field)
                ? parsed(options).map(all -> all.path(field).textValue()).filter(text -> !text.isBlank())
                : Optional.empty();
    }

    /// The options with this note, or without it if the value is empty.
    String set(String options, Optional<String> value) {
        if (in(options).equals(value)) {
            return options;
        }
        return parsed(options)
                .map(all -> {
                    value.ifPresentOrElse(text -> all.put(field, text), () -> all.remove(field));
                    return Json.write(all);
                })
                .orElse(options);
    }

    private static Optional<ObjectNode> parsed(String options) {
        try {
            return Optional.of(Json.read(options, ObjectNode.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
