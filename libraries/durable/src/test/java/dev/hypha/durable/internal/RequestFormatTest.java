package dev.hypha.durable.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.durable.internal.data.Json;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Requests and their answers keep their form, so that clients and workers of two releases understand each other. Each
/// line of `requests.tsv` has a request and an answer. Add lines, and change none.
class RequestFormatTest {
    @Test
    void eachRequestAndItsAnswerAreReadAndWrittenAsBefore() throws IOException {
        Set<Class<?>> seen = new HashSet<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/requests.tsv"))) {
            String[] cells = line.split("\t", -1);
            Request<?> request = Json.read(cells[0], Request.class);
            seen.add(request.getClass());
            assertKept(cells[0], request);
            var implemented = (ParameterizedType) request.getClass().getGenericInterfaces()[0];
            assertKept(cells[1], Json.read(cells[1], (Class<?>) implemented.getActualTypeArguments()[0]));
        }
        assertEquals(Set.of(Request.class.getPermittedSubclasses()), seen);
    }

    private static void assertKept(String json, Object read) {
        assertEquals(Json.read(json, JsonNode.class), Json.read(Json.write(read), JsonNode.class));
    }
}
