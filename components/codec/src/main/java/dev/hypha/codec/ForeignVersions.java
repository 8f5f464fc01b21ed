package dev.hypha.codec;

import dev.hypha.spi.WireException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.fory.collection.ObjectArray;
import org.apache.fory.context.ReadContext;
import org.apache.fory.memory.MemoryBuffer;
import org.apache.fory.meta.FieldInfo;
import org.apache.fory.meta.FieldTypes.CollectionFieldType;
import org.apache.fory.meta.FieldTypes.FieldType;
import org.apache.fory.meta.FieldTypes.MapFieldType;
import org.apache.fory.meta.TypeDef;
import org.apache.fory.resolver.TypeInfo;
import org.apache.fory.resolver.TypeResolver;
import org.jspecify.annotations.Nullable;

/// Knows the versions of records that other nodes have, and describes them when a value cannot be read.
///
/// Components may be added and removed, but must not change their types. Fory detects most such changes, but misreads
/// a collection that was changed to another type.
final class ForeignVersions {
    /// How many bytes before the position of a failure are searched for the definition of a type.
    private static final int DEFINITION_BYTES_MAX = 4096;

    private final TypeResolver types;
    private final Consumer<Class<?>> accepted;
    private final Set<TypeInfo> sound = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable TypeInfo last;

    /// @param accepted receives the class of each version that has passed the check
    ForeignVersions(TypeResolver types, Consumer<Class<?>> accepted) {
        this.types = types;
        this.accepted = accepted;
    }

    /// Checks the types that were sent with a value, each only once.
    ///
    /// @throws WireException if a value of one of them cannot have been read correctly
    @SuppressWarnings("ReferenceEquality") // most values have only one type, the same as the previous value
    void check(ReadContext context) {
        ObjectArray<TypeInfo> read = context.getMetaReadContext().readTypeInfos;
        for (int i = 0; i < read.size; i++) {
            TypeInfo type = read.get(i);
            if (type != last && sound.add(type)) {
                check(type);
                accepted.accept(type.getType());
            }
            last = type;
        }
    }

    private void check(TypeInfo type) {
        @Nullable TypeDef there = type.getTypeDef();
        if (there != null && type.getType().isRecord()) {
            Map<String, FieldType> here = componentsOf(types.getTypeDef(type.getType(), true));
            componentsOf(there).forEach((name, fieldType) -> {
                if (kindOf(fieldType) != kindOf(here.getOrDefault(name, fieldType))) {
                    sound.remove(type);
                    throw WireErrors.malformed(name + " has another type");
                }
            });
        }
    }

    static void reportFields(ReadContext context, BiConsumer<Class<?>, Set<String>> fields) {
        ObjectArray<TypeInfo> read = context.getMetaReadContext().readTypeInfos;
        for (int i = 0; i < read.size; i++) {
            @Nullable TypeDef there = read.get(i).getTypeDef();
            if (there != null) {
                fields.accept(read.get(i).getType(), componentsOf(there).keySet());
            }
        }
    }

    private static int kindOf(FieldType type) {
        return type instanceof CollectionFieldType ? 1 : type instanceof MapFieldType ? 2 : 0;
    }

    /// Describes the types of which the other side has another version. This is usually the reason why a value
    /// cannot be read.
    ///
    /// @param input the input, which was read up to the failure
    /// @return empty if there are none
    String describe(ReadContext context, MemoryBuffer input) {
        List<TypeDef> there = new ArrayList<>();
        ObjectArray<TypeInfo> read = context.getMetaReadContext().readTypeInfos;
        for (int i = 0; i < read.size; i++) {
            if (read.get(i).getTypeDef() != null) {
                there.add(read.get(i).getTypeDef());
            }
        }
        @Nullable TypeDef refused = definitionBefore(input);
        if (refused != null) {
            there.add(refused);
        }
        return there.stream()
                .map(this::describe)
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private String describe(TypeDef there) {
        @Nullable Class<?> type = there.getClassSpec().type;
        if (type == null || !type.isRecord()) {
            return "";
        }
        TypeDef here = types.getTypeDef(type, true);
        if (here.getId() == there.getId()) {
            return "";
        }
        Map<String, FieldType> ours = componentsOf(here);
        Map<String, FieldType> theirs = componentsOf(there);
        List<String> differences = new ArrayList<>();
        theirs.forEach((name, fieldType) -> {
            if (!ours.containsKey(name)) {
                differences.add("with " + name);
            } else if (!fieldType.equals(ours.get(name))) {
                differences.add("with another type of " + name);
            }
        });
        ours.keySet().stream()
                .filter(name -> !theirs.containsKey(name))
                .forEach(name -> differences.add("without " + name));
        return "the other side has another version of " + type.getName() + ", " + String.join(", ", differences);
    }

    private static Map<String, FieldType> componentsOf(TypeDef type) {
        return type.getFieldsInfo().stream()
                .collect(Collectors.toMap(FieldInfo::getFieldName, FieldInfo::getFieldType, (one, _) -> one));
    }

    /// The type definition that ends where reading has stopped, if there is one. It must be searched for because
    /// Fory refuses it before adding it to the context.
    private @Nullable TypeDef definitionBefore(MemoryBuffer input) {
        int end = input.readerIndex();
        for (int start = end - Long.BYTES; start >= Math.max(0, end - DEFINITION_BYTES_MAX); start--) {
            try {
                input.readerIndex(start);
                long id = input.readInt64();
                TypeDef.skipTypeDef(input, id);
                if (input.readerIndex() == end) {
                    input.readerIndex(start + Long.BYTES);
                    return TypeDef.readTypeDef(types, input, id);
                }
            } catch (RuntimeException _) {
                // no definition begins here
            } finally {
                input.readerIndex(end);
            }
        }
        return null;
    }
}
