package dev.hypha.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.spi.ValueCodec;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two nodes with different versions of records that have components of all types: whatever they have sent each other
/// before, each gets what the other has sent, and what itself has sent.
///
/// `-Dhypha.seed=N` repeats what a failure names.
class VersionsTest {
    private static final long SEED = Long.getLong("hypha.seed", System.nanoTime());
    private static final int ROUNDS = 10;

    private final Random random = new Random(SEED);
    private final RecordsOfAllTypes records = new RecordsOfAllTypes(random);

    @Test
    @Tag("large")
    void recordsArriveWhateverWasReadBefore() {
        int turn = random.nextInt(4);
        Node older = new Node(RecordsOfAllTypes.source(turn, "", ""));
        Node newer = new Node(
                RecordsOfAllTypes.source(turn, "String v_before, ", ", int v_behind, java.util.Locale v_last"));
        List<Node> nodes = List.of(older, newer);
        for (int round = 0; round < ROUNDS; round++) {
            for (int number = 0; number < older.types.size(); number++) {
                Node from = nodes.get(random.nextInt(2));
                Object record = records.make(from.types.get(number));
                Object sent = random.nextBoolean() ? record : List.of(record, record);
                for (Node to : random.nextBoolean() ? nodes : nodes.reversed()) {
                    assertArrived(sent, Wire.value(to.codec, Wire.bytes(from.codec, sent)));
                }
                assertArrived(sent, from.codec.copy(sent));
            }
        }
    }

    private static void assertArrived(Object sent, Object got) {
        if (sent instanceof List<?> list) {
            assertArrived(list.getLast(), ((List<?>) got).getLast());
            return;
        }
        Set<String> known = namesOf(got);
        List<String> differences = new ArrayList<>();
        for (String name : namesOf(sent)) {
            if (known.contains(name)) {
                String difference = Same.difference(Same.component(sent, name), Same.component(got, name));
                differences.add(difference.isEmpty() ? "" : sent.getClass() + "." + name + ": " + difference);
            }
        }
        differences.removeIf(String::isEmpty);
        assertEquals(List.of(), differences, () -> "seed " + SEED);
    }

    private static Set<String> namesOf(Object record) {
        return Arrays.stream(record.getClass().getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.toSet());
    }

    private static final class Node {
        final List<Class<?>> types;
        final ValueCodec codec;

        Node(String source) {
            Class<?> owner = new Compiled("odd.Records", source).type("odd.Records");
            types = List.of(owner.getDeclaredClasses());
            codec = new ForyCodec(CatalogueSet.of(Sample.catalogueOf(types)));
        }
    }
}
