package dev.hypha.codec;

import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.fory.Fory;
import org.jspecify.annotations.Nullable;

/// Lets Fory's generated code find the types of another class loader that are not public. It asks the thread's context
/// class loader for them, which may be any, and which finds no array type by its name.
final class ContextLoader {
    /// Null if there is no such type.
    private final @Nullable ClassLoader classes;

    ContextLoader(TypeTable types) {
        classes = foundByName(types)
                .findFirst()
                .map(type -> new OfTable(type.getClassLoader(), types))
                .orElse(null);
    }

    /// Whether generated code would find the wrong class for a type. It asks Fory's own loader first, which has a
    /// second
    /// copy where the application's jars are on the class path too.
    static boolean isShadowed(TypeTable types) {
        return foundByName(types).filter(type -> !type.isArray()).anyMatch(type -> {
            try {
                return !Class.forName(type.getName(), false, Fory.class.getClassLoader())
                        .equals(type);
            } catch (ClassNotFoundException e) {
                return false;
            } catch (LinkageError e) {
                return true;
            }
        });
    }

    private static Stream<Class<?>> foundByName(TypeTable types) {
        return types.ids().keySet().stream()
                .filter(type -> type.getClassLoader() != null
                        && !Objects.equals(type.getClassLoader(), Fory.class.getClassLoader()))
                .filter(type -> !isPublic(type));
    }

    private static boolean isPublic(Class<?> type) {
        try {
            return Modifier.isPublic(type.getModifiers())
                    && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
        } catch (LinkageError e) {
            return false; // the enclosing class needs one that is missing
        }
    }

    /// Returns the argument for [#leave].
    @Nullable
    ClassLoader enter() {
        if (classes == null) {
            return null;
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        return before;
    }

    void leave(@Nullable ClassLoader before) {
        if (classes != null) {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /// Its parent is the application's loader, because constructors and codecs of the application run with it too.
    private static final class OfTable extends ClassLoader {
        private final TypeTable types;

        OfTable(ClassLoader application, TypeTable types) {
            super(application);
            this.types = types;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return types.ids().keySet().stream()
                    .filter(type -> type.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new ClassNotFoundException(name));
        }
    }
}
