package dev.hypha.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Determines the [Shape] of each class once.
final class Shapes extends ClassValue<Shape> {
    private static final List<MethodHandle> NONE = List.of();

    private final TypeTable types;
    private final TypeAnalysis analysis;

    Shapes(TypeTable types) {
        this.types = types;
        this.analysis = new TypeAnalysis(types);
    }

    @Override
    protected Shape computeValue(Class<?> type) {
        if (type == String.class) {
            return new Shape(Shape.Kind.TEXT, 0, true, NONE);
        }
        boolean immutable = analysis.isImmutable(type);
        if (analysis.isLeaf(type)) {
            return new Shape(Shape.Kind.LEAF, 0, immutable, NONE);
        }
        if (type.isArray()) {
            boolean primitives = type.componentType().isPrimitive();
            return new Shape(primitives ? Shape.Kind.PRIMITIVES : Shape.Kind.ARRAY, analysis.depth(type), false, NONE);
        }
        if (Collection.class.isAssignableFrom(type)) {
            return new Shape(Shape.Kind.COLLECTION, Shape.UNBOUNDED, false, NONE);
        }
        if (Map.class.isAssignableFrom(type)) {
            return new Shape(Shape.Kind.MAP, Shape.UNBOUNDED, false, NONE);
        }
        if (type == Optional.class) {
            return new Shape(Shape.Kind.OPTIONAL, Shape.UNBOUNDED, false, NONE);
        }
        @Nullable PlainForm form = types.formOf(type);
        if (form != null && form.nests()) {
            return new Shape(Shape.Kind.CONVERTED, 0, false, NONE);
        }
        if (form != null || !types.contains(type)) { // the writer names an unknown class, even if it has a cycle
            return new Shape(Shape.Kind.LEAF, 0, false, NONE);
        }
        int depth = analysis.depth(type);
        return new Shape(Shape.Kind.FIELDS, depth, immutable && depth != Shape.UNBOUNDED, gettersOf(type, depth));
    }

    /// The getters of all parts that can be deep, if the class does not limit its depth; otherwise only of those
    /// that can be large.
    private List<MethodHandle> gettersOf(Class<?> type, int depth) {
        List<MethodHandle> getters = new ArrayList<>();
        for (@Nullable Class<?> owner = type; owner != null && owner != Object.class; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                boolean skipped = Modifier.isStatic(field.getModifiers())
                        || Modifier.isTransient(field.getModifiers())
                        || (!isLarge(field.getType()) && analysis.isLeaf(field.getType()))
                        || (!isLarge(field.getType()) && depth != Shape.UNBOUNDED);
                if (!skipped) {
                    addGetter(field, getters);
                }
            }
        }
        return List.copyOf(getters);
    }

    private static boolean isLarge(Class<?> type) {
        return type == String.class || (type.isArray() && type.componentType().isPrimitive());
    }

    /// Skips a field that a named module does not open. If its content is too deep, this is detected when it is
    /// written.
    private static void addGetter(Field field, List<MethodHandle> getters) {
        if (field.trySetAccessible()) {
            try {
                getters.add(MethodHandles.lookup()
                        .unreflectGetter(field)
                        .asType(MethodType.methodType(Object.class, Object.class)));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("accessible, but not accessible: " + field, e);
            }
        }
    }
}
