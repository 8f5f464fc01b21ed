package dev.hypha.rollout.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads JSON, also with comments and with commas after the last member.
final class JsonSpans {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private JsonSpans() {}

    static Span read(String text) throws IOException {
        try (JsonParser parser = JSON.createParser(text.toCharArray())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("the document is not a JSON object; use 'content' to replace it");
            }
            Span root = value(parser);
            if (parser.nextToken() != null) {
                throw new JsonParseException(parser, "more follows");
            }
            return root;
        } catch (JsonProcessingException e) { // its message would quote the document
            throw new IOException("the document is not valid JSON"
                    + (e.getLocation() == null
                            ? ""
                            : " in line " + e.getLocation().getLineNr()));
        }
    }

    static boolean beginsWithObject(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            return parser.nextToken() == JsonToken.START_OBJECT;
        } catch (IOException e) {
            return false;
        }
    }

    private static Span value(JsonParser parser) throws IOException {
        int start = start(parser);
        List<Span.Member> members = new ArrayList<>();
        if (parser.isExpectedStartObjectToken()) {
            Map<String, Object> map = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String key = parser.currentName();
                int keyStart = start(parser);
                parser.nextToken();
                Span value = value(parser);
                members.add(new Span.Member(key, keyStart, value.start(), value));
                map.put(key, value.value());
            }
            return new Span(map, start, start(parser) + 1, false, members);
        } else if (parser.isExpectedStartArrayToken()) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                members.add(Span.Member.element(members.size(), value(parser)));
            }
            return new Span(
                    members.stream().map(each -> each.value().value()).toList(),
                    start,
                    start(parser) + 1,
                    false,
                    members);
        }
        String text = parser.getText();
        return parser.hasToken(JsonToken.VALUE_STRING)
                ? Span.single(text, start, (int) parser.currentLocation().getCharOffset())
                : Span.single(new Literal(text), start, start + text.length());
    }

    private static int start(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }
}
