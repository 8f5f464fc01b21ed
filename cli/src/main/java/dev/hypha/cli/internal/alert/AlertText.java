package dev.hypha.cli.internal.alert;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cli.internal.support.DisplayText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Formats the fields of alerts for tables.
final class AlertText {
    private AlertText() {}

    /// Four digits, or all before the point.
    static String number(double value) {
        BigDecimal exact = BigDecimal.valueOf(value);
        BigDecimal rounded = exact.round(new MathContext(Math.clamp(exact.precision() - exact.scale(), 4, 15)))
                .stripTrailingZeros();
        return Math.abs(rounded.scale()) > 12 ? rounded.toString() : rounded.toPlainString();
    }

    static String value(JsonNode alert, String field) {
        double value = alert.path(field).asDouble();
        return switch (alert.path("unit").asText("")) {
            case "" -> "-";
            case "seconds" -> value < 1 ? number(value * 1000) + "ms" : number(value) + "s";
            case "share" -> number(value * 100) + "%";
            case String unit -> number(value) + " " + unit;
        };
    }

    static String state(JsonNode alert) {
        return alert.path(alert.hasNonNull("until") ? "state" : "severity").asText()
                + (alert.hasNonNull("silencedBy") ? ", silenced" : "");
    }

    static String time(JsonNode instant) {
        return Instant.parse(instant.asText()).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String lasted(JsonNode alert, Instant now) {
        Instant since = Instant.parse(alert.path("since").asText());
        Instant until =
                alert.hasNonNull("until") ? Instant.parse(alert.path("until").asText()) : now;
        return DisplayText.duration(until.isAfter(since) ? Duration.between(since, until) : Duration.ZERO);
    }
}
