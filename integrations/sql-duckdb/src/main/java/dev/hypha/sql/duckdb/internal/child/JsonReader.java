package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.hypha.spi.internal.ModifiedUtf8Json;
import dev.hypha.text.TextInput;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Copies JSON objects to clean rows: one on each line, one after the other, or all in an array. Their fields are the
/// columns.
final class JsonReader {
    static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build(); // as Python writes them

    private final TextFile file;
    private final CleanRows clean;
    private final Map<String, TextFile.Field> bySpelling = new HashMap<>();
    private final Map<String, TextFile.Field> byName = new HashMap<>();
    private final Set<TypeGuess> inRow = new HashSet<>();
    private boolean hasArray;

    /// That of the current row, or -1. A line that is cut off shows only in the next one.
    private long line = -1;

    /// Counts the line ends of a file, up to where it first ends.
    private static final class Lines extends FilterInputStream {
        long ends;
        boolean hasEnded;

        Lines(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int from, int most) throws IOException {
            int count = hasEnded ? -1 : in.read(bytes, from, most);
            hasEnded = count < 0;
            for (int at = from; at < from + count; at++) {
                ends += bytes[at] == '\n' ? 1 : 0;
            }
            return count;
        }
    }

    JsonReader(TextFile file, CleanRows clean) {
        this.file = file;
        this.clean = clean;
    }

    FileContent copy() throws IOException {
        try (Lines in = new Lines(new ModifiedUtf8Json(TextInput.open(file.path, file.options.format())))) {
            if (file.options.skipsBroken()) {
                copyEachLine(in);
            } else {
                copyWhole(in);
            }
        }
        return file.content(',', Optional.of('.'), clean.rowBytes(), clean.width(), "");
    }

    private void copyWhole(Lines in) throws IOException {
        try (JsonParser json = JSON.createParser(in)) {
            copyRows(json, 0);
        } catch (JsonProcessingException e) {
            if (in.hasEnded && line == in.ends + 1 && !hasArray) {
                file.skipUnfinished(line);
            } else {
                skip(line < 0 && e.getLocation() != null ? e.getLocation().getLineNr() : line, e);
            }
        }
    }

    private void copyEachLine(InputStream in) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, ISO_8859_1)); // keeps all bytes
        long before = 0;
        for (String each = lines.readLine(); each != null; each = lines.readLine(), before++) {
            // The blanks keep the parser from guessing another encoding.
            try (JsonParser json = JSON.createParser(("    " + each).getBytes(ISO_8859_1))) {
                copyRows(json, before);
            } catch (JsonProcessingException e) {
                skip(before + 1, e);
            }
        }
    }

    private void skip(long number, JsonProcessingException cause) {
        String why = cause.getOriginalMessage().replaceAll("(?s) \\((start marker|for |not recognized).*", "");
        file.skip(
                1,
                "line " + number + " of " + file.path + " cannot be read as JSON: "
                        + (why.contains("UTF-8")
                                ? "it is not in UTF-8; set the file's encoding with the option 'encoding', such as windows-1252"
                                : why));
    }

    private void copyRows(JsonParser json, long linesBefore) throws IOException {
        for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
            if (token == JsonToken.START_OBJECT) {
                line = linesBefore + json.currentTokenLocation().getLineNr();
                clean.write(line, cells(json));
                line = -1;
            } else if (token == JsonToken.START_ARRAY
                    && json.getParsingContext().getParent().inRoot()) {
                hasArray = true;
            } else if (token != JsonToken.END_ARRAY) {
                throw new JsonParseException(
                        json,
                        "a row is an object in braces, but this is '" + json.getText() + "'",
                        json.currentTokenLocation());
            }
        }
    }

    private List<CleanRows.Cell> cells(JsonParser json) throws IOException {
        List<CleanRows.Cell> cells = new ArrayList<>();
        inRow.clear();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            TextFile.Field column = bySpelling.computeIfAbsent(name, this::column);
            if (!inRow.add(column.guess())) {
                throw new JsonParseException(
                        json,
                        "it has the field '" + name
                                + "' twice; letter case does not count in SQL, so give one another name with the option rename="
                                + name + ":other");
            }
            JsonToken token = json.nextToken();
            @Nullable
            String value = token == JsonToken.VALUE_NULL
                    ? null
                    : file.valueOf(column, token.isStructStart() ? nested(json) : json.getText(), true);
            if (value != null) {
                cells.add(new CleanRows.Cell(
                        column,
                        withWholeCharacters(value),
                        Optional.of(
                                token.isNumeric() && !value.equals(json.getText()) ? JsonToken.VALUE_STRING : token)));
            }
        }
        return cells;
    }

    /// Programs cut texts in the middle of an emoji, and DuckDB refuses the half.
    private static String withWholeCharacters(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at))) {
                return text.replaceAll("\\p{Cs}", "\uFFFD");
            }
        }
        return text;
    }

    private TextFile.Field column(String spelling) {
        String name = spelling.isBlank() ? "unnamed" : file.nameOf(spelling);
        return byName.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> clean.column(file, name));
    }

    static String nested(JsonParser json) throws IOException {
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
}
