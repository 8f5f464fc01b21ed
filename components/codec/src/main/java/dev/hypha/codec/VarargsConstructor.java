package dev.hypha.codec;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Map;
import org.apache.fory.reflect.ObjectInstantiator;
import org.apache.fory.reflect.ReflectionUtils;
import org.apache.fory.resolver.SharedRegistry;
import org.apache.fory.util.record.RecordUtils;

/// Creates records whose canonical constructor has variable arity. Fory 1.6 passes their last component as the only
/// element of a new array, which changes an `Object...` and fails for other types.
final class VarargsConstructor<T> extends ObjectInstantiator<T> {
    private final MethodHandle ofComponents;

    private VarargsConstructor(Class<T> type, MethodHandle constructor) {
        super(type);
        ofComponents = constructor
                .asFixedArity()
                .asSpreader(Object[].class, constructor.type().parameterCount());
    }

    /// Replaces Fory's way to create a type, if that is such a record. It must precede the type's first serializer.
    @SuppressWarnings("unchecked") // Fory has no method that adds to this map
    static void register(SharedRegistry registry, Class<?> type) {
        MethodHandle constructor = mayHaveOne(type) ? RecordUtils.getRecordCtrHandle(type) : null;
        if (constructor != null && constructor.isVarargsCollector()) {
            ((Map<Class<?>, ObjectInstantiator<?>>)
                            ReflectionUtils.getObjectFieldValue(registry, "objectInstantiatorCache"))
                    .computeIfAbsent(type, _ -> new VarargsConstructor<>(type, constructor));
        }
    }

    /// Fory's look-up generates a class for each component, which is too slow for all records of a catalogue.
    private static boolean mayHaveOne(Class<?> type) {
        try {
            return type.isRecord()
                    && Arrays.stream(type.getDeclaredConstructors()).anyMatch(Constructor::isVarArgs);
        } catch (LinkageError e) {
            return false; // the class of a parameter is missing, which only matters once there is such a value
        }
    }

    @Override
    public T newInstance() {
        throw new UnsupportedOperationException(type + " needs its components");
    }

    @Override
    public T newInstanceWithArguments(Object... components) {
        try {
            return type.cast(ofComponents.invoke(components));
        } catch (Throwable e) {
            throw new IllegalArgumentException("Failed to create instance for " + type, e);
        }
    }
}
