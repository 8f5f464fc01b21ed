package dev.hypha.alerts.internal.send;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hypha.alerts.Alert;
import dev.hypha.alerts.internal.AlertJson;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The bodies of requests to receivers.
///
/// @param console the address under which people reach the console, if it is known
public record Messages(String cluster, Optional<URI> console) {
    /// The alert as the REST API has it, with the cluster, a link, and a `text` as chat services expect it.
    byte[] webhook(Alert alert) {
        ObjectNode body = AlertJson.MAPPER.valueToTree(alert);
        body.put("text", text(alert));
        body.put("cluster", cluster);
        body.put("url", link(alert).orElse(null));
        return AlertJson.bytes(body);
    }

    /// Only the `text`, with the link.
    byte[] chat(Alert alert) {
        return AlertJson.bytes(
                Map.of("text", text(alert) + link(alert).map(it -> "\n" + it).orElse("")));
    }

    private String text(Alert alert) {
        String text = (alert.state() == Alert.State.ENDED ? "Ended in " : "Alert in ") + cluster + ": " + alert.title()
                + ". " + alert.reason();
        // Chat services take angle brackets for links and mentions, and a reason may quote an exception.
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /// The labels are an alert's identity in Alertmanager.
    Map<String, String> labels(Alert alert) {
        Map<String, String> labels = new TreeMap<>(Map.of(
                "alertname",
                alert.rule(),
                "cluster",
                cluster,
                "id",
                alert.id(),
                "severity",
                switch (alert.severity()) {
                    case FAILING -> "critical";
                    case SLOW -> "warning";
                    case UNUSUAL -> "info";
                }));
        alert.node().ifPresent(it -> labels.put("node", it));
        alert.function().ifPresent(it -> labels.put("function", it));
        return labels;
    }

    /// An element of the body for `POST /api/v2/alerts`.
    Map<String, Object> alertmanager(Alert alert, Map<String, String> labels, Instant endsAt) {
        Map<String, String> annotations =
                new TreeMap<>(Map.of("summary", alert.title(), "description", alert.reason(), "tasks", alert.tasks()));
        alert.actual().ifPresent(it -> annotations.put("actual", it.toString()));
        alert.expected().ifPresent(it -> annotations.put("expected", it.toString()));
        Map<String, Object> element = new TreeMap<>(
                Map.of("labels", labels, "annotations", annotations, "startsAt", alert.since(), "endsAt", endsAt));
        link(alert).ifPresent(it -> element.put("generatorURL", it));
        return element;
    }

    private Optional<String> link(Alert alert) {
        return console.map(it -> it.toString().replaceFirst("/?(#.*)?$", "/#/alerts/") + alert.id());
    }
}
