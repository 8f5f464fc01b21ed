package dev.hypha.coordination.internal.json;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.hypha.coordination.CoordinationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    record Open(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Object anything) {}

    @Test
    void dataCannotNameAClass() {
        assertThrows(
                CoordinationException.class,
                () -> Json.read("{\"anything\": {\"@class\": \"java.util.HashMap\"}}", Open.class, "key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "1.5", "1 2", "{", ""})
    void valueThatDoesNotFitIsReportedWithItsKey(String json) {
        assertTrue(assertThrows(CoordinationException.class, () -> Json.read(json, Long.class, "stock"))
                .getMessage()
                .contains("'stock'"));
    }
}
