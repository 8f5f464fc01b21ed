package corpus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.local.LocalRuntime;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What registers store for a value, and what a reader gets.
public final class Values {
    private static final Coordination COORDINATION = Coordination.of(LocalRuntime.start());

    record Order(long id, BigDecimal price, Instant at, Optional<String> note, List<Long> parts) {}

    record Open(Object any) {}

    record Sale(long cents) {
        public double getEuros() {
            return cents / 100.0;
        }
    }

    record Sales(List<Sale> all) {}

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    static final class Price {
        private final long cents;

        Price(long euros, long cents) {
            this.cents = 100 * euros + cents;
        }

        public long getCents() {
            return cents;
        }
    }

    private static <V> String stored(Class<V> type, V value, Class<?> reader) throws InterruptedException {
        COORDINATION.registers("shop", type).put("key", value);
        return read(JsonNode.class) + " " + read(reader);
    }

    private static Object read(Class<?> type) throws InterruptedException {
        return COORDINATION.registers("shop", type).get("key").orElseThrow().value();
    }

    private static void store(String json) throws IOException, InterruptedException {
        COORDINATION.registers("shop", JsonNode.class).put("key", new ObjectMapper().readTree(json.replace('\'', '"')));
    }

    public static Object record() throws InterruptedException {
        Order order = new Order(1, new BigDecimal("1.50"), Instant.EPOCH, Optional.empty(), List.of(5L));
        return stored(Order.class, order, Order.class);
    }

    public static Object text() throws InterruptedException {
        return stored(String.class, " \"Grüße\"\n", String.class);
    }

    public static Object longInMap() throws InterruptedException {
        return stored(Map.class, Map.of("cents", 5L), Sale.class);
    }

    public static Object doubleInList() throws InterruptedException {
        return stored(List.class, List.of(1.5), List.class);
    }

    public static Object instantInObject() throws InterruptedException {
        return stored(Open.class, new Open(Instant.EPOCH), Open.class);
    }

    public static Object classWithoutCreator() throws InterruptedException {
        return stored(Price.class, new Price(2, 50), Sale.class);
    }

    public static Object getter() throws InterruptedException {
        return stored(Sale.class, new Sale(250), Sale.class);
    }

    public static Object sealedType() throws InterruptedException {
        return stored(Payment.class, new Card("17"), Payment.class);
    }

    public static Object otherType() throws InterruptedException {
        return stored(Double.class, 1.5, Long.class);
    }

    public static Object revisionOfRaftFitsAnInt(Path folder) throws InterruptedException {
        Map<String, String> raft =
                Map.of("algorithm", "raft", "members", "a", "proposal-timeout", "2m", "folder", folder.toString());
        try (ClusterRuntime node = ClusterRuntime.builder()
                .node("a")
                .listen("tcp://127.0.0.1:0")
                .coordination(raft)
                .start()) {
            return Coordination.of(node)
                            .registers("shop", Long.class)
                            .put("key", 1L)
                            .revision()
                    <= Integer.MAX_VALUE;
        }
    }

    public static Object missingFields() throws IOException, InterruptedException {
        store("{'id': '7', 'colour': 'red'}");
        return read(Order.class);
    }

    public static Object updateWithUnknownField() throws IOException, InterruptedException {
        store("{'number': '1', 'bank': 'b'}");
        COORDINATION.registers("shop", Card.class).update("key", _ -> new Card("2"));
        return read(JsonNode.class);
    }

    public static Object updateWithUnknownFieldInList() throws IOException, InterruptedException {
        store("{'all': [{'cents': 1, 'shop': 'a'}]}");
        COORDINATION.registers("shop", Sales.class).update("key", _ -> new Sales(List.of(new Sale(2))));
        return read(JsonNode.class);
    }
}
