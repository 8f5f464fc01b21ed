package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hypha.annotations.DistributedFunction;
import java.nio.ByteBuffer;
import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The values and exceptions of an application come back from the store.
@Timeout(120)
class ApplicationTypesTest extends WithWorkers {
    static final class Declined extends RuntimeException {
        final long cents;
        final Map<String, Object> details = Map.of("at", new Timestamp(1), "codes", List.of(51));

        Declined(long cents) {
            this.cents = cents;
        }
    }

    @DistributedFunction
    static List<Object> book(Map<String, Object> row, JsonNode tree) {
        return List.of(row, tree);
    }

    @Test
    void valuesAreStoredAndARepetitionIsRecognized() throws InterruptedException {
        start(4, builder -> builder.functions(new ApplicationTypesTestCatalogue()));
        Map<String, Object> row = Map.of("at", new Timestamp(1), "scan", ByteBuffer.allocate(2));
        JsonNode tree = JsonNodeFactory.instance.objectNode().put("cents", 3L);

        assertEquals(
                List.of(row, tree),
                durable.submit("a", ApplicationTypesTestCalls.book(row, tree)).join());
        assertEquals(
                List.of(row, tree),
                durable.submit("a", ApplicationTypesTestCalls.book(new TreeMap<>(row), tree))
                        .join());
    }

    @Test
    void anExceptionKeepsItsFieldsOverARestart() throws Exception {
        start();
        scripts.define("a", () -> {
            throw new Declined(7);
        });
        var _ = durable.submit("a", ScriptsCalls.once("a")).outcome();
        crashAndRestart();
        Submitted<String> found = durable.find("a", String.class).orElseThrow();

        Declined thrown = assertThrows(Declined.class, () -> found.joinRethrowing(Declined.class));
        assertEquals(7, thrown.cents);
        assertEquals(new Declined(7).details, thrown.details);
    }
}
