package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.spi.internal.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Converts the values of signals to the JSON that is stored.
public final class Signals {
    private static final Set<String> UNSET = Set.of("null", "false", "0", "0.0");

    private Signals() {}

    /// Names a signal or a topic in an error.
    public static String named(String name) {
        return "the signal '" + name + "'";
    }

    /// The stored form of a value.
    ///
    /// @param what names it in an error
    public static String stored(Object value, String what) {
        return normalized(of(value, what), what);
    }

    /// Reads a reply or a published value.
    public static <T> T read(String json, Class<T> type, String what) {
        try {
            return Json.read(json, type);
        } catch (IllegalArgumentException e) {
            throw Errors.badValue(what + " is no " + type.getName() + ": " + e.getMessage()
                    + ". Give the class that the workflow uses");
        }
    }

    /// Refuses a value that its own class could not read again.
    private static String of(Object value, String what) {
        try {
            String json = Json.write(Objects.requireNonNull(value, "value"));
            Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
            if (!type.getName().startsWith("java.")) {
                var _ = Json.read(json, type);
            }
            return json;
        } catch (IllegalArgumentException e) {
            throw Errors.badValue("the " + value.getClass().getName() + " for " + what + " cannot be stored as JSON: "
                    + e.getMessage() + ". Send a record, a text or a number");
        }
    }

    /// Checks JSON from outside, and brings it into the stored form.
    public static String checked(String json, String name) {
        return normalized(json, named(name));
    }

    private static String normalized(String json, String what) {
        String stored;
        try {
            JsonNode tree = Json.read(json, JsonNode.class);
            if (tree.isNull() || tree.isMissingNode()) {
                throw new IllegalArgumentException("it is null");
            }
            stored = Json.write(tree);
        } catch (IllegalArgumentException e) {
            throw Errors.badValue("the value of " + what + " is not JSON: " + e.getMessage()
                    + ". Give one value, such as true, \"yes\" or {\"by\": \"ann\"}");
        }
        if (stored.length() > EncodedCall.ARGUMENT_BYTES_MAX) {
            throw Errors.tooLarge(what, stored.length(), EncodedCall.ARGUMENT_BYTES_MAX);
        }
        return stored;
    }

    /// Finds a field that was not read, and that resembles one which the JSON lacks.
    ///
    /// @param read what the JSON was read as
    /// @return such as `'aproved' instead of 'approved'`
    public static Optional<String> misspelling(String json, Object read) {
        try {
            return misspelling(Json.read(json, JsonNode.class), Json.read(Json.write(read), JsonNode.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // its class can only be read
        }
    }

    private static Optional<String> misspelling(JsonNode sent, JsonNode read) {
        List<String> found = new ArrayList<>();
        for (int at = 0; sent.isArray() && at < sent.size(); at++) {
            misspelling(sent.get(at), read.path(at)).ifPresent(found::add);
        }
        for (var given : sent.properties()) {
            if (read.has(given.getKey())) {
                misspelling(given.getValue(), read.get(given.getKey())).ifPresent(found::add);
                continue;
            }
            read.properties().stream()
                    .filter(each -> !sent.has(each.getKey()) && resembles(given.getKey(), each.getKey()))
                    .filter(each -> UNSET.contains(each.getValue().toString())
                            && !each.getValue().equals(given.getValue()))
                    .forEach(each -> found.add("'" + given.getKey() + "' instead of '" + each.getKey() + "'"));
        }
        return found.stream().findFirst();
    }

    private static boolean resembles(String given, String wanted) {
        int edits = Math.min(2, wanted.length() / 4);
        return Math.abs(given.length() - wanted.length()) <= edits
                && Spelling.distance(given.toLowerCase(Locale.ROOT), wanted.toLowerCase(Locale.ROOT)) <= edits;
    }
}
