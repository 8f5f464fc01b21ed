package dev.hypha.codec;

import static java.lang.invoke.MethodType.methodType;

import dev.hypha.spi.WireReader;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;

/// Composes one method handle that writes all components of a record, and one that reads them. The JIT compiles each
/// like code that was written for this record: without boxes, and without a look-up for each component.
final class FixedHandles {
    /// A method handle has at most 255 slots for arguments, of which a `long` takes two.
    static final int COMPONENTS_MAX = 120;

    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    private FixedHandles() {}

    /// Returns a handle of the type `(FixedWriter, Object)void`.
    static MethodHandle writer(Class<?> type, List<FixedForm> parts) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        MethodHandle rest = MethodHandles.empty(methodType(void.class, FixedWriter.class, Object.class));
        for (int each = components.length - 1; each >= 0; each--) {
            Method accessor = components[each].getAccessor();
            accessor.setAccessible(true);
            MethodHandle part = writerOf(accessor.getReturnType(), parts.get(each));
            MethodHandle getter =
                    LOOKUP.unreflect(accessor).asType(methodType(part.type().parameterType(1), Object.class));
            rest = MethodHandles.foldArguments(rest, MethodHandles.filterArguments(part, 1, getter));
        }
        return rest;
    }

    private static MethodHandle writerOf(Class<?> type, FixedForm form) throws ReflectiveOperationException {
        if (isPlain(type)) {
            return LOOKUP.findVirtual(FixedWriter.class, "write".concat(plainName(type)), methodType(void.class, type));
        }
        MethodHandle write = LOOKUP.findVirtual(
                        FixedForm.class, "write", methodType(void.class, Object.class, FixedWriter.class))
                .bindTo(form);
        return MethodHandles.permuteArguments(write, methodType(void.class, FixedWriter.class, Object.class), 1, 0);
    }

    /// Returns a handle of the type `(WireReader, FixedForm.Budget)Object`.
    static MethodHandle reader(Class<?> type, List<FixedForm> parts) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        for (int each = 0; each < types.length; each++) {
            types[each] = components[each].getType();
        }
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        MethodHandle rest = MethodHandles.dropArguments(
                LOOKUP.unreflectConstructor(constructor).asFixedArity(),
                types.length,
                WireReader.class,
                FixedForm.Budget.class);
        for (int each = types.length - 1; each >= 0; each--) { // the last fold runs first
            rest = MethodHandles.foldArguments(rest, each, readerOf(types[each], parts.get(each)));
        }
        return rest.asType(rest.type().changeReturnType(Object.class));
    }

    private static MethodHandle readerOf(Class<?> type, FixedForm form) throws ReflectiveOperationException {
        if (isPlain(type)) {
            return LOOKUP.findVirtual(WireReader.class, "read".concat(plainName(type)), methodType(type));
        }
        MethodHandle read = LOOKUP.findVirtual(
                        FixedForm.class, "read", methodType(Object.class, WireReader.class, FixedForm.Budget.class))
                .bindTo(form);
        return read.asType(read.type().changeReturnType(type));
    }

    private static boolean isPlain(Class<?> type) {
        return type.isPrimitive() || type.isArray() || type == String.class;
    }

    /// What the methods of [WireWriter] and [WireReader] for a type end with, such as `Long` and `Bytes`.
    private static String plainName(Class<?> type) {
        String name = type.getSimpleName().replace("[]", "s");
        return name.substring(0, 1).toUpperCase(Locale.ROOT).concat(name.substring(1));
    }
}
