package dev.hypha.sql.duckdb.internal.child;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.child.FileColumn.Kind;
import dev.hypha.text.TextFormat;
import dev.hypha.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Copies JSON objects to clean rows: one on each line, one after the other, or all in an array. Their fields are the
/// columns.
final class JsonReader {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build(); // as Python writes them

    private final Path file;
    private final CleanRows clean;
    private final Map<String, CleanRows.Target> bySpelling = new HashMap<>();
    private final Map<String, CleanRows.Target> byName = new LinkedHashMap<>();
    private final Set<TypeGuess> inRow = new HashSet<>();
    private long line = 1;

    JsonReader(Path file, CleanRows clean) {
        this.file = file;
        this.clean = clean;
    }

    List<FileColumn> copy(TextFormat format) throws IOException {
        try (InputStream in = TextInput.open(file, format);
                JsonParser json = JSON.createParser(in)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                line = json.currentTokenLocation().getLineNr();
                if (token == JsonToken.START_OBJECT) {
                    copyRow(json);
                    line = -1;
                } else if (token != JsonToken.END_ARRAY
                        && !(token == JsonToken.START_ARRAY
                                && json.getParsingContext().getParent().inRoot())) {
                    throw refusal("a row is an object in braces, but this is '" + json.getText() + "'");
                }
            }
        } catch (JsonProcessingException e) {
            @Nullable JsonLocation place = e.getLocation();
            // A line that is cut off shows only in the next one, so the row's own line is the one to name.
            line = line < 0 && place != null ? place.getLineNr() : line;
            String why = e.getOriginalMessage().replaceAll("(?s) \\((start marker|for |not recognized).*", "");
            throw refusal(
                    why.contains("UTF-8")
                            ? "it is not in UTF-8; set the file's encoding with the option 'encoding', such as windows-1252"
                            : why);
        }
        return byName.values().stream()
                .map(column -> new FileColumn(
                        file.toString(),
                        column.key().getValue(),
                        column.name(),
                        true,
                        column.guess().kinds(Optional.of('.')),
                        false,
                        column.guess().oddValue(),
                        0))
                .toList();
    }

    private void copyRow(JsonParser json) throws IOException {
        clean.beginRow(line);
        inRow.clear();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            CleanRows.Target column = bySpelling.computeIfAbsent(name, this::column);
            TypeGuess guess = column.guess();
            if (!inRow.add(guess)) {
                throw refusal("it has the field '" + name + "' twice; letter case does not count in SQL");
            }
            JsonToken token = json.nextToken();
            if (token != JsonToken.VALUE_NULL) {
                String value = token.isStructStart() ? nested(json) : json.getText();
                switch (token) {
                    case VALUE_STRING -> guess.addText(value, line);
                    case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> guess.addNumber(value);
                    case VALUE_TRUE, VALUE_FALSE -> guess.add(Kind.BOOLEAN);
                    default -> guess.add(Kind.NESTED);
                }
                clean.write(column, value);
            }
        }
        clean.endRow();
    }

    private CleanRows.Target column(String spelling) {
        String name = spelling.isBlank() ? "unnamed" : spelling.strip();
        return byName.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> clean.column(file, name));
    }

    private static String nested(JsonParser json) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            int depth = 0;
            do {
                depth += json.currentToken().isStructStart()
                        ? 1
                        : json.currentToken().isStructEnd() ? -1 : 0;
                out.copyCurrentEventExact(json);
            } while (depth > 0 && json.nextToken() != null);
        }
        return text.toString();
    }

    private SqlException refusal(String why) {
        return SqlException.Kind.FILE.because("line " + line + " of " + file + " cannot be read as JSON: " + why);
    }
}
