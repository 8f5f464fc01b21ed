package dev.hypha.stream.internal.data;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.hypha.spi.StableHash;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Writes a record as a fingerprint of its field names, and then its fields. A record with another fingerprint comes
/// from an earlier version of the program: its fields are matched by name, and added ones are empty, zero or null.
final class RecordCodec implements Codec {
    private final RecordAccess access;
    private final List<String> names;
    private final Map<String, Integer> positions = new HashMap<>();
    private final Codec[] codecs;
    private final boolean[] primitive;
    private final int fingerprint;
    private final FieldChain chain;

    RecordCodec(JavaType type, int depth) {
        access = new RecordAccess(type.getRawClass());
        names = access.fields().stream().map(RecordComponent::getName).toList();
        fingerprint = Long.hashCode(StableHash.of(String.join(",", names)));
        codecs = new Codec[names.size()];
        primitive = new boolean[names.size()];
        for (int field = 0; field < codecs.length; field++) {
            JavaType part = TypeFactory.defaultInstance()
                    .resolveMemberType(access.fields().get(field).getGenericType(), type.getBindings());
            codecs[field] = Codecs.of(part, type.getRawClass().getSimpleName() + "." + names.get(field), depth + 1);
            primitive[field] = part.isPrimitive();
            positions.put(names.get(field), field);
        }
        chain = new FieldChain(access, codecs, primitive);
    }

    @Override
    public void write(Object value, ByteWriter out) {
        chain.write(value, out.fixed(fingerprint));
    }

    @Override
    public Object read(ByteReader in) {
        int written = in.fixed();
        if (written == fingerprint) {
            return chain.read(in);
        }
        @Nullable Object[] values = new Object[codecs.length];
        for (int field = 0; field < codecs.length; field++) {
            values[field] = empty(access.fields().get(field).getType());
        }
        for (String name : in.layout(written)) {
            int field = Codecs.named(positions, name);
            values[field] = FieldChain.readField(codecs[field], primitive[field], in);
        }
        return access.create(values);
    }

    private static @Nullable Object empty(Class<?> type) {
        return type.isPrimitive()
                ? Array.get(Array.newInstance(type, 1), 0)
                : Map.<Class<?>, Object>of(
                                Optional.class,
                                Optional.empty(),
                                List.class,
                                new ArrayList<>(),
                                Set.class,
                                new LinkedHashSet<>(),
                                Map.class,
                                new LinkedHashMap<>())
                        .get(type);
    }

    @Override
    public void describe(String path, Shape shape) {
        shape.with(path, "record").layouts().put(fingerprint, names);
        for (int field = 0; field < codecs.length; field++) {
            if (primitive[field]) {
                shape.with(
                        path + "." + names.get(field),
                        access.fields().get(field).getType().getName());
            } else {
                shape.with(path + "." + names.get(field), codecs[field]);
            }
        }
    }
}
