package dev.hypha.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Random values of the types that have a [PlainForm], and of others that applications bring.
final class ApplicationValues {
    static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /// What catalogues must list for them.
    static final List<Class<?>> TYPES = List.of(
            JsonNode.class,
            tools.jackson.databind.JsonNode.class,
            Value.class,
            Properties.class,
            Row.class,
            Pair.class);

    /// Has the types as declared ones, for which Fory generates other code.
    record Row(
            Date created,
            Timestamp changed,
            Number amount,
            Map<String, Object> more,
            JsonNode tree,
            List<ObjectNode> objects,
            List<? extends Value> messages,
            ByteBuffer bytes,
            InetAddress address,
            List<Map.Entry<String, Long>> counts,
            Properties properties) {}

    /// Must arrive as itself, and not as the JDK's entry.
    record Pair(String getKey, Long getValue) implements Map.Entry<String, Long> {
        @Override
        public Long setValue(Long value) {
            throw new IllegalStateException("it is immutable");
        }
    }

    private ApplicationValues() {}

    static List<Object> all(Random random) throws UnknownHostException {
        Timestamp stamp = new Timestamp(random.nextLong() >> 20);
        stamp.setNanos(random.nextInt(1_000_000_000));
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        Properties properties = new Properties();
        properties.put("size", random.nextInt());
        Row row = new Row(
                stamp,
                stamp,
                random.nextLong(),
                Map.of("count", 3L, "at", stamp, "tags", List.of("a", 1.5)),
                tree(random, 3),
                List.of(JSON.objectNode().<ObjectNode>set("a", tree(random, 2))),
                List.of(message(random.nextInt(5))),
                ByteBuffer.wrap(bytes, 3, 5),
                InetAddress.getByAddress(bytes),
                List.of(Map.entry("a", 1L), new Pair("b", 2L)),
                properties);
        return List.of(
                stamp,
                new java.sql.Date(random.nextLong() >> 20),
                new Time(random.nextInt()),
                ByteBuffer.wrap(bytes).position(random.nextInt(17)).asReadOnlyBuffer(),
                ByteBuffer.allocateDirect(16).put(bytes).flip(),
                InetAddress.getByAddress("shop", Arrays.copyOf(bytes, 4)),
                Inet6Address.getByAddress(null, HexFormat.of().parseHex("00000000000000000000ffff7f000001"), 2),
                Map.entry("a", List.of(stamp)),
                new AbstractMap.SimpleEntry<>(null, null),
                new TreeMap<>(Map.of("a", 1, "b", 2)).entrySet(),
                new HashMap<>(Map.of("a", 1)).entrySet(),
                properties,
                new Properties(),
                tree(random, 0),
                tree(random, 4),
                tools.jackson.databind.node.JsonNodeFactory.instance
                        .objectNode()
                        .put("a", 1L)
                        .put("b", "text")
                        .put("c", bytes)
                        .put("d", true)
                        .putNull("e")
                        .set(
                                "f",
                                tools.jackson.databind.node.JsonNodeFactory.instance
                                        .arrayNode()
                                        .add(1.5f)),
                message(random.nextInt(20)),
                row);
    }

    static Value message(int depth) {
        return (depth == 0
                        ? Value.newBuilder().setNumberValue(Double.NaN)
                        : Value.newBuilder().setListValue(ListValue.newBuilder().addValues(message(depth - 1))))
                .build();
    }

    private static JsonNode tree(Random random, int depth) {
        if (depth > 0 && random.nextInt(4) > 0) {
            List<JsonNode> children = Stream.generate(() -> tree(random, depth - 1))
                    .limit(random.nextInt(4))
                    .toList();
            ObjectNode object = JSON.objectNode();
            children.forEach(each -> object.set("k" + random.nextInt(), each));
            return random.nextBoolean() ? object : JSON.arrayNode().addAll(children);
        }
        List<JsonNode> leaves = List.of(
                JSON.nullNode(),
                JSON.missingNode(),
                JSON.booleanNode(true),
                JSON.textNode("x\ud83d"),
                JSON.numberNode((short) 1),
                JSON.numberNode(1),
                JSON.numberNode(1L),
                JSON.numberNode(0.1f),
                JSON.numberNode(Double.NaN),
                JSON.numberNode(BigInteger.ONE),
                new DecimalNode(new BigDecimal("1.10")),
                JSON.binaryNode(new byte[] {1}));
        return leaves.get(random.nextInt(leaves.size()));
    }
}
