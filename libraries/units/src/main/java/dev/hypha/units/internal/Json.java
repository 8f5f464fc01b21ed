package dev.hypha.units.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hypha.spi.internal.JacksonCaches;
import dev.hypha.units.UnitException;

/// The JSON of states and manifests. Equal values give equal bytes, so a version's hash depends only on its content.
final class Json {
    static final int FORMAT = 1;

    private static final ObjectMapper MAPPER = JacksonCaches.cleared(JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build());

    private Json() {}

    static String write(Record value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a record of texts and numbers is JSON", e);
        }
    }

    static <T extends Record> T read(String text, Class<T> type) {
        try {
            JsonNode tree = MAPPER.readTree(text);
            if (tree.path("format").asInt(FORMAT) != FORMAT) {
                throw new UnitException("HYP-UNIT-005 a unit is described in the format " + tree.path("format")
                        + ", and this release reads " + FORMAT + "; upgrade it");
            } else if (tree.isObject()) {
                return MAPPER.treeToValue(tree, type);
            }
        } catch (JsonProcessingException e) {
            // Its text may come from anybody, and does not belong in a log.
        }
        throw new UnitException("HYP-UNIT-005 the description of a unit is damaged; deploy it again");
    }
}
