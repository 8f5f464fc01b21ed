package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;

/// Converts the values of signals to the JSON that is stored.
public final class Signals {
    private Signals() {}

    /// Refuses a value that its own class could not read again.
    public static String of(Object value, String name) {
        try {
            String json = Json.write(Objects.requireNonNull(value, "value"));
            Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
            if (!type.getName().startsWith("java.")) {
                var _ = Json.read(json, type);
            }
            return json;
        } catch (IllegalArgumentException e) {
            throw Errors.badValue("the " + value.getClass().getName() + " for the signal '" + name
                    + "' cannot be stored as JSON: " + e.getMessage() + ". Send a record, a text or a number");
        }
    }

    /// Checks JSON from outside, and brings it into the stored form.
    public static String checked(String json, String name) {
        String stored;
        try {
            JsonNode tree = Json.read(json, JsonNode.class);
            if (tree.isNull() || tree.isMissingNode()) {
                throw new IllegalArgumentException("it is null");
            }
            stored = Json.write(tree);
        } catch (IllegalArgumentException e) {
            throw Errors.badValue("the value of the signal '" + name + "' is not JSON: " + e.getMessage()
                    + ". Give one value, such as true, \"yes\" or {\"by\": \"ann\"}");
        }
        if (stored.length() > EncodedCall.ARGUMENT_BYTES_MAX) {
            throw Errors.tooLarge("the signal '" + name + "'", stored.length(), EncodedCall.ARGUMENT_BYTES_MAX);
        }
        return stored;
    }
}
