package dev.hypha.sql.duckdb.internal.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;

/// Writes one struct in Thrift's compact protocol, as the headers of Parquet have it. Fields come in rising order.
final class Thrift {
    private static final int INT = 5;
    private static final int LONG = 6;
    private static final int TEXT = 8;
    private static final int LIST = 9;
    private static final int STRUCT = 12;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int lastField;

    Thrift i32(int field, int value) {
        return begin(field, INT).varint(2L * value);
    }

    Thrift i64(int field, long value) {
        return begin(field, LONG).varint(2 * value);
    }

    Thrift text(int field, String value) {
        return begin(field, TEXT).string(value);
    }

    Thrift struct(int field, Thrift value) {
        begin(field, STRUCT).out.writeBytes(value.bytes());
        return this;
    }

    Thrift structs(int field, List<Thrift> values) {
        list(field, STRUCT, values.size());
        values.forEach(each -> out.writeBytes(each.bytes()));
        return this;
    }

    Thrift listOfOne(int field, int value) {
        return list(field, INT, 1).varint(2L * value);
    }

    Thrift listOfOne(int field, String value) {
        return list(field, TEXT, 1).string(value);
    }

    /// The fields, and the zero that ends them.
    byte[] bytes() {
        return Arrays.copyOf(out.toByteArray(), out.size() + 1);
    }

    static byte[] varintOf(long value) {
        return new Thrift().varint(value).out.toByteArray();
    }

    private Thrift list(int field, int type, int size) {
        begin(field, LIST).out.write((Math.min(size, 15) << 4) | type);
        return size < 15 ? this : varint(size);
    }

    private Thrift begin(int field, int type) {
        out.write(((field - lastField) << 4) | type);
        lastField = field;
        return this;
    }

    private Thrift string(String value) {
        byte[] bytes = value.getBytes(UTF_8);
        varint(bytes.length).out.writeBytes(bytes);
        return this;
    }

    private Thrift varint(long value) {
        long rest = value;
        for (; rest > 0x7F; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
        return this;
    }
}
