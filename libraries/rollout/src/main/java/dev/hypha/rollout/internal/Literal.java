package dev.hypha.rollout.internal;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.regex.Pattern;

/// A number, a boolean or null, exactly as it is written. JSON and YAML get it without quotes.
record Literal(String text) {
    static final Literal NULL = new Literal("null");

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    @JsonValue
    @JsonRawValue
    @Override
    public String toString() {
        return text;
    }
}
