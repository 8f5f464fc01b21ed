package dev.hypha.codec;

import dev.hypha.ChannelAddress;
import dev.hypha.DataFile;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.Shared;
import dev.hypha.TaskId;
import dev.hypha.ThrowableData;
import dev.hypha.spi.StableHash;
import dev.hypha.spi.WireCodec;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// The types that one codec knows, and their ids on the wire.
///
/// An id depends only on the type's name, so it is the same on all nodes even if they know different sets of types:
/// the halves of the name's 64-bit hash, folded by exclusive or into 32 bits. An array type has the name of its
/// component followed by `[]`. If two names of one runtime have the same id, the runtime does not start.
final class TypeTable {
    private static final int ARRAY_DIMENSIONS_MAX = 3;

    /// The only id that is reserved in Fory's format.
    private static final int RESERVED = 0xffffffff;

    /// The runtime's own types whose values applications can send.
    static final List<Class<?>> RUNTIME_TYPES = List.of(
            ChannelAddress.class,
            DataFile.class,
            NodeId.class,
            Progress.class,
            Shared.class,
            TaskId.class,
            ThrowableData.class,
            StackTraceElement.class);

    private static final List<Class<?>> PRIMITIVES = List.of(
            boolean.class, byte.class, char.class, short.class, int.class, float.class, long.class, double.class);

    private final Map<Class<?>, Integer> ids = new LinkedHashMap<>();
    private final Map<Integer, String> names = new LinkedHashMap<>();
    private final Map<Class<?>, WireCodec<?>> codecs;
    private final List<Class<?>> applicationTypes;
    private final PlainForms forms;

    TypeTable(CatalogueSet catalogues) {
        codecs = catalogues.codecs();
        forms = new PlainForms(catalogues);
        PRIMITIVES.forEach(type -> addArrays(type.getName(), type, 2));
        JdkTypes.NAMED.forEach(type -> add(type.getName(), type));
        JdkTypes.IMMUTABLE.forEach(type -> addArrays(type.getName(), type, 1));
        JdkTypes.LEAVES.stream().filter(type -> !type.isArray()).forEach(type -> addArrays(type.getName(), type, 1));
        JdkTypes.CONTAINERS.stream()
                .filter(type -> !type.isMemberClass() && !type.isArray())
                .forEach(type -> addArrays(type.getName(), type, 1));
        JdkTypes.INTERFACES.forEach(type -> addArrays(type.getName(), type, 1));
        RUNTIME_TYPES.forEach(type -> addWithArrays("hypha." + type.getSimpleName(), type));
        forms.types().forEach(type -> addWithArrays(type.getName(), type));
        catalogues.wireTypes().forEach(this::addWithArrays);
        List<Class<?>> own = catalogues.wireTypes().values().stream()
                .filter(type -> !forms.all().containsKey(type) && type != Properties.class)
                .toList();
        own.forEach(this::addSuperclasses);
        applicationTypes = own.stream()
                .filter(type -> type.isEnum() || !Modifier.isAbstract(type.getModifiers()))
                .toList();
    }

    /// The id of a type's name.
    static int idOf(String name) {
        long hash = StableHash.of(name);
        int folded = (int) (hash ^ (hash >>> Integer.SIZE));
        return folded == RESERVED ? 0 : folded;
    }

    /// All types that get their id from this table, with the id.
    Map<Class<?>, Integer> ids() {
        return ids;
    }

    /// The catalogued types that have instances: neither interfaces nor abstract classes.
    List<Class<?>> applicationTypes() {
        return applicationTypes;
    }

    Map<Class<?>, WireCodec<?>> codecs() {
        return codecs;
    }

    PlainForms forms() {
        return forms;
    }

    /// The form in which the values of a class are written, if they have one.
    @Nullable
    PlainForm formOf(Class<?> type) {
        return forms.all().get(contains(type) ? type : forms.standIn(type));
    }

    boolean contains(Class<?> type) {
        if (Enum.class.isAssignableFrom(type)
                && !type.isEnum()
                && type.getSuperclass().isEnum()) {
            return contains(type.getSuperclass());
        }
        return ids.containsKey(type) || JdkTypes.contains(type) || codecs.containsKey(type);
    }

    /// Adds the superclasses that are in no catalogue. The description of a type on the wire refers to the class that
    /// declares each field, and readers need an id for it.
    private void addSuperclasses(Class<?> type) {
        for (@Nullable Class<?> each = type.getSuperclass(); each != null; each = each.getSuperclass()) {
            if (!ids.containsKey(each)) {
                addWithArrays(each.getName(), each);
            }
        }
    }

    private void addWithArrays(String name, Class<?> type) {
        if (JdkTypes.contains(type) || JdkTypes.INTERFACES.contains(type) || type.isArray() || type.isPrimitive()) {
            return;
        }
        add(name, type);
        addArrays(name, type, 1);
    }

    private void addArrays(String name, Class<?> type, int from) {
        String arrayName = name;
        Class<?> array = type;
        for (int dimension = 1; dimension <= ARRAY_DIMENSIONS_MAX; dimension++) {
            arrayName = arrayName + "[]";
            array = array.arrayType();
            if (dimension >= from) {
                add(arrayName, array);
            }
        }
    }

    private void add(String name, Class<?> type) {
        int id = idOf(name);
        @Nullable String other = names.putIfAbsent(id, name);
        if (other != null && !(other.equals(name) && ids.containsKey(type))) {
            throw new IllegalStateException("the types " + other + " and " + name + " have the same id "
                    + Integer.toHexString(id) + " on the wire; give one of them another name");
        }
        ids.put(type, id);
    }
}
