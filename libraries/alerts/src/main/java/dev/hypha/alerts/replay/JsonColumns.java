package dev.hypha.alerts.replay;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Reads the answers of `aws cloudwatch`, or flat objects, by column.
final class JsonColumns {
    /// The column that names the series of each row.
    static final String LABEL = "MetricDataResults.Label";

    private final List<Map<String, String>> rows = new ArrayList<>();
    private final List<Long> lines = new ArrayList<>();

    private JsonColumns() {}

    static List<Column> read(Path file, TextFormat format) throws IOException {
        JsonColumns all = new JsonColumns();
        try (InputStream in = TextInput.open(file, format);
                JsonParser json = new ObjectMapper().createParser(in)) {
            while (json.nextToken() != null) {
                long line = json.currentTokenLocation().getLineNr();
                all.add(json.readValueAsTree());
                all.lines.addAll(Collections.nCopies(all.rows.size() - all.lines.size(), line));
            }
        } catch (JsonProcessingException e) {
            throw new ReplayException(file + " cannot be read as JSON: " + e.getOriginalMessage()
                    + (e.getLocation() == null
                            ? ""
                            : ", in line " + e.getLocation().getLineNr()));
        }
        List<String> names = all.rows.stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .toList();
        return IntStream.range(0, names.size())
                .mapToObj(i -> new Column(
                        file,
                        ',',
                        i + 1,
                        names.get(i),
                        all.rows.stream()
                                .map(row -> row.getOrDefault(names.get(i), ""))
                                .toList(),
                        all.lines))
                .toList();
    }

    private void add(JsonNode value) {
        if (value.isArray()) {
            value.forEach(this::add);
        } else if (value.has("Datapoints")) {
            add(value.path("Datapoints"));
        } else if (value.has("MetricDataResults")) {
            addResults(value.path("MetricDataResults"));
        } else {
            Map<String, String> row = new LinkedHashMap<>();
            for (JsonNode part : List.of(value, value.path("ExtendedStatistics"))) {
                part.fieldNames()
                        .forEachRemaining(name -> row.put(name, part.path(name).asText("")));
            }
            rows.add(row);
        }
    }

    private void addResults(JsonNode results) {
        boolean areLabelsUnique = Set.copyOf(results.findValuesAsText("Label")).size()
                >= Set.copyOf(results.findValuesAsText("Id")).size();
        for (JsonNode each : results) {
            for (int at = 0; at < each.path("Timestamps").size(); at++) {
                rows.add(new TreeMap<>(Map.of(
                        LABEL,
                        each.path(areLabelsUnique ? "Label" : "Id").asText(),
                        "time",
                        each.path("Timestamps").path(at).asText(),
                        "value",
                        each.path("Values").path(at).asText())));
            }
        }
    }
}
