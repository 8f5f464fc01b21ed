package dev.hypha.alerts.replay;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.spi.internal.ModifiedUtf8Json;
import dev.hypha.text.RowFields;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reads the answers of `aws cloudwatch` and of Prometheus, or flat objects, by column.
final class JsonColumns {
    /// The column that names the series of each row.
    static final String LABEL = "MetricDataResults.Label";

    private final Path file;
    private final Map<String, Cells> columns = new LinkedHashMap<>();
    private final List<Long> lines = new ArrayList<>();

    private long line;

    private JsonColumns(Path file) {
        this.file = file;
    }

    static List<Column> read(Path file, TextFormat format) throws IOException {
        JsonColumns all = new JsonColumns(file);
        try (InputStream in = new ModifiedUtf8Json(TextInput.open(file, format));
                JsonParser json = new ObjectMapper().createParser(in)) {
            while (json.nextToken() != null) {
                if (json.currentToken() != JsonToken.START_ARRAY && json.currentToken() != JsonToken.END_ARRAY) {
                    all.line = json.currentTokenLocation().getLineNr();
                    all.add(json.readValueAsTree());
                }
            }
        } catch (JsonProcessingException e) {
            throw new ReplayException(file + " cannot be read as JSON: " + e.getOriginalMessage()
                    + (e.getLocation() == null
                            ? ""
                            : ", in line " + e.getLocation().getLineNr()));
        }
        List<Column> read = new ArrayList<>();
        all.columns.forEach((name, cells) ->
                read.add(new Column(file, ',', read.size() + 1, name, cells.filledTo(all.lines.size()), all.lines)));
        return read;
    }

    private void addRow(Map<String, String> row) {
        row.forEach((name, cell) -> columns.computeIfAbsent(name, _ -> new Cells())
                .filledTo(lines.size())
                .add(cell));
        lines.add(line);
    }

    private void addSample(String series, JsonNode time, JsonNode value) {
        addRow(new TreeMap<>(Map.of(LABEL, series, "time", time.asText(), "value", value.asText())));
    }

    private void add(JsonNode value) {
        if (value.isArray()) {
            value.forEach(this::add);
        } else if (value.has("Datapoints")) {
            add(value.path("Datapoints"));
        } else if (value.has("MetricDataResults")) {
            addResults(value.path("MetricDataResults"));
        } else if (value.path("data").has("resultType")) {
            add(value.path("data").path("result"));
        } else if (value.path("metric").isObject()
                && (value.path("values").isArray() || value.path("value").isArray())) {
            addPrometheusSeries(value);
        } else if (value.size() == 3 && value.has("status") && value.has("errorType") && value.has("error")) {
            throw new ReplayException(file + " has an error of Prometheus instead of samples: '"
                    + RowFields.shown(value.path("error").asText()) + "'; correct the query");
        } else {
            Map<String, String> row = new LinkedHashMap<>();
            for (JsonNode part : List.of(value, value.path("ExtendedStatistics"))) {
                part.fieldNames()
                        .forEachRemaining(name -> row.put(name, part.path(name).asText("")));
            }
            addRow(row);
        }
    }

    private void addResults(JsonNode results) {
        boolean areLabelsUnique = Set.copyOf(results.findValuesAsText("Label")).size()
                >= Set.copyOf(results.findValuesAsText("Id")).size();
        for (JsonNode each : results) {
            for (int at = 0; at < each.path("Timestamps").size(); at++) {
                addSample(
                        each.path(areLabelsUnique ? "Label" : "Id").asText(),
                        each.path("Timestamps").path(at),
                        each.path("Values").path(at));
            }
        }
    }

    /// Names it as Prometheus does, such as `up{job="shop"}`.
    private void addPrometheusSeries(JsonNode series) {
        String metric = series.path("metric").path("__name__").asText("");
        String labels = series.path("metric").properties().stream()
                .filter(each -> !each.getKey().equals("__name__"))
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
        String name = labels.isEmpty() && !metric.isEmpty() ? metric : metric + "{" + labels + "}";
        Iterable<JsonNode> samples = series.has("values") ? series.path("values") : List.of(series.path("value"));
        samples.forEach(each -> addSample(name, each.path(0), each.path(1)));
    }
}
