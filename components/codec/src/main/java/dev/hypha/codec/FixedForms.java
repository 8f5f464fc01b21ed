package dev.hypha.codec;

import dev.hypha.spi.StableHash;
import dev.hypha.spi.WireReader;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The catalogued records that have a fixed form. Immutable.
final class FixedForms {
    /// What such a value begins with. Those of Fory begin with 0.
    static final byte MARK = (byte) 0xF1;

    /// What a list of one such record begins with.
    static final byte LIST_MARK = (byte) 0xF2;

    /// Among the ids of a node, this one says that it reads large values.
    static final long READS_LARGE = 0;

    /// Far below the default of `depthMax`.
    private static final int DEPTH_MAX = 16;

    private static final Set<Type> GENERIC = Set.of(Optional.class, List.class, Set.class, Map.class);

    private final CatalogueSet catalogues;
    private final WireErrors refusals;
    private final Consumer<Class<?>> generateCode;
    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<Class<?>, FixedRecord> byType = new HashMap<>();
    private final Set<Class<?>> examined = new HashSet<>();
    private final long[] ids;
    private final FixedRecord[] byId;

    /// With other limits than the default ones there are none, because only Fory checks those.
    FixedForms(CatalogueSet catalogues, CodecLimits limits, Consumer<Class<?>> generateCode) {
        this.generateCode = generateCode;
        this.catalogues = catalogues;
        this.refusals = new WireErrors(limits);
        if (limits.equals(CodecLimits.DEFAULTS)) {
            for (Map.Entry<String, Class<?>> each : catalogues.wireTypes().entrySet()) {
                names.put(each.getValue(), each.getKey());
            }
        }
        Map<Long, FixedRecord> sorted = new TreeMap<>();
        for (Class<?> each : names.keySet()) {
            FixedRecord form = ofRecord(each);
            if (form != null) {
                sorted.put(form.id, form);
            }
        }
        byId = sorted.values().toArray(new FixedRecord[0]);
        ids = new long[byId.length];
        for (int each = 0; each < ids.length; each++) {
            ids[each] = byId[each].id;
        }
    }

    private boolean isPlain(Class<?> type) {
        return names.containsKey(type)
                && !catalogues.codecs().containsKey(type)
                && !Iterable.class.isAssignableFrom(type)
                && !Map.class.isAssignableFrom(type)
                && !Map.Entry.class.isAssignableFrom(type);
    }

    /// A record that contains itself finds none here.
    private @Nullable FixedRecord ofRecord(Class<?> type) {
        if (type.isRecord()
                && examined.add(type)
                && isPlain(type)
                && type.getModule().isOpen(type.getPackageName(), FixedForms.class.getModule())) {
            try {
                examine(type);
            } catch (LinkageError | TypeNotPresentException e) {
                // The class of a component is missing, which only matters once there is such a value.
            }
        }
        return byType.get(type);
    }

    private void examine(Class<?> type) {
        StringBuilder definition = new StringBuilder().append(names.get(type));
        List<FixedForm> parts = new ArrayList<>();
        int depth = 0;
        for (RecordComponent each : type.getRecordComponents()) {
            FixedForm part = of(GENERIC.contains(each.getType()) ? each.getGenericType() : each.getType());
            if (part == null) {
                return;
            }
            parts.add(part);
            depth = Math.max(depth, part.depth());
            definition.append(';').append(each.getName()).append(':').append(part.definition());
        }
        if (depth < DEPTH_MAX && parts.size() <= FixedHandles.COMPONENTS_MAX) {
            byType.put(
                    type,
                    new FixedRecord(
                            type,
                            StableHash.of(definition.toString()),
                            parts,
                            depth + 1,
                            new LargeValues(() -> generateCode.accept(type))));
        }
    }

    private @Nullable FixedForm of(Type type) {
        FixedForm present = null;
        if (type instanceof Class<?> plain && !catalogues.codecs().containsKey(plain)) {
            FixedForm leaf = FixedLeaf.of(plain);
            if (leaf != null) {
                return leaf;
            }
            present = plain.isEnum() && isPlain(plain) ? FixedParts.OfEnum.of(plain) : ofRecord(plain);
        } else if (type instanceof ParameterizedType generic && GENERIC.contains(generic.getRawType())) {
            present = ofGeneric(generic.getRawType(), generic.getActualTypeArguments());
        }
        return present == null ? null : new FixedParts.OrNull(present);
    }

    private @Nullable FixedForm ofGeneric(Type raw, Type[] arguments) {
        FixedForm first = of(arguments[0]);
        if (first == null) {
            return null;
        } else if (raw.equals(Optional.class)) {
            return new FixedParts.OfOptional(first);
        } else if (raw.equals(List.class)) {
            return new FixedParts.OfList(first);
        } else if (first.depth() > 0) {
            return null; // the constructor of a key could make two of them equal
        } else if (raw.equals(Set.class)) {
            return new FixedHashed.OfSet(first);
        }
        FixedForm values = of(arguments[1]);
        return values == null ? null : new FixedHashed.OfMap(first, values);
    }

    List<Long> ids() {
        List<Long> all = new ArrayList<>();
        if (ids.length > 0) {
            all.add(READS_LARGE);
        }
        for (long each : ids) {
            all.add(each);
        }
        return all;
    }

    /// Those that a peer has too.
    Map<Class<?>, FixedRecord> among(Set<Long> ofPeer) {
        Map<Class<?>, FixedRecord> shared = new ConcurrentHashMap<>(byType);
        shared.values().removeIf(each -> !ofPeer.contains(each.id));
        return shared;
    }

    static boolean begins(WireReader in) {
        byte first = in.remaining() > 0 ? in.buffer().get(in.buffer().position()) : 0;
        return first == MARK || first == LIST_MARK;
    }

    @Nullable
    Object read(WireReader in) {
        int before = in.remaining();
        boolean isList = in.readByte() == LIST_MARK;
        int place = Arrays.binarySearch(ids, in.readLong());
        if (place < 0) {
            throw WireErrors.malformed("a value has a fixed form that this node has not offered");
        }
        try {
            FixedForm.Budget budget = new FixedForm.Budget(FixedForm.Budget.LARGE_OBJECTS_MAX);
            Object value = (isList ? byId[place].ofList() : byId[place]).read(in, budget);
            byId[place].large.count(budget);
            if (before - in.remaining() > FixedWriter.BYTES_MAX) {
                throw WireErrors.malformed("a value is too large for the fixed form");
            }
            return value;
        } catch (RuntimeException | Error e) {
            throw refusals.onRead(e, "");
        }
    }
}
