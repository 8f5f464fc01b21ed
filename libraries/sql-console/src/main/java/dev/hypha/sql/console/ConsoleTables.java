package dev.hypha.sql.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.sql.Sql;
import dev.hypha.sql.spi.Table;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The tables of what only a console knows. They read its routes as the user who has sent the query.
record ConsoleTables(ApiRequest request) {
    private static final String ALL = "10000";

    record EventRow(long sequence, Instant happenedAt, String subject, String text) {}

    record MetricRow(
            Instant takenAt,
            long running,
            long waiting,
            long queued,
            double failedPerSecond,
            double endedPerSecond,
            double busyProcessors,
            long heapBytes) {}

    record AlertRow(
            String id,
            String state,
            String severity,
            String rule,
            String title,
            String reason,
            Optional<String> node,
            Optional<String> function,
            Optional<Double> actual,
            Optional<Double> expected,
            Optional<String> unit,
            Instant beganAt,
            Optional<Instant> endedAt,
            long symptoms,
            Optional<String> silencedBy) {}

    Sql addTo(Sql sql) {
        return sql.with(Table.of(
                        "events",
                        "The latest changes of nodes and jobs, and what users did.",
                        EventRow.class,
                        (_, rows) -> request.read("/events", Map.of("limit", ALL))
                                .path("events")
                                .forEach(it -> rows.accept(eventOf(it)))))
                .with(Table.of(
                        "metrics",
                        "The sums over all workers for each second of the last ten minutes.",
                        MetricRow.class,
                        (_, rows) -> request.read("/metrics", Map.of())
                                .path("points")
                                .forEach(it -> rows.accept(metricOf(it)))))
                .with(Table.of(
                        "alerts",
                        "The open alerts, and those that have ended lately.",
                        AlertRow.class,
                        (_, rows) -> request.read("/alerts", Map.of("limit", ALL))
                                .path("alerts")
                                .forEach(it -> rows.accept(alertOf(it)))));
    }

    private static EventRow eventOf(JsonNode event) {
        return new EventRow(
                event.path("sequence").asLong(),
                time(event.path("at")),
                event.path("subject").asText(),
                event.path("text").asText());
    }

    private static MetricRow metricOf(JsonNode point) {
        return new MetricRow(
                time(point.path("at")),
                point.path("running").asLong(),
                point.path("waiting").asLong(),
                point.path("queued").asLong(),
                point.path("failedPerSecond").asDouble(),
                point.path("endedPerSecond").asDouble(),
                point.path("busyProcessors").asDouble(),
                point.path("heapBytes").asLong());
    }

    private static AlertRow alertOf(JsonNode alert) {
        return new AlertRow(
                alert.path("id").asText(),
                alert.path("state").asText().toUpperCase(Locale.ROOT),
                alert.path("severity").asText().toUpperCase(Locale.ROOT),
                alert.path("rule").asText(),
                alert.path("title").asText(),
                alert.path("reason").asText(),
                given(alert, "node").map(JsonNode::asText),
                given(alert, "function").map(JsonNode::asText),
                given(alert, "actual").map(JsonNode::asDouble),
                given(alert, "expected").map(JsonNode::asDouble),
                given(alert, "unit").map(JsonNode::asText),
                time(alert.path("since")),
                given(alert, "until").map(ConsoleTables::time),
                alert.path("symptoms").asLong(),
                given(alert, "silencedBy").map(JsonNode::asText));
    }

    private static Optional<JsonNode> given(JsonNode object, String field) {
        return Optional.ofNullable(object.get(field)).filter(value -> !value.isNull());
    }

    private static Instant time(JsonNode text) {
        return Instant.parse(text.asText());
    }
}
