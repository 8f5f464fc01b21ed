package dev.hypha.units.internal;

import dev.hypha.core.internal.bridge.UnitLoader;
import dev.hypha.spi.internal.CopyableLoader;
import dev.hypha.spi.internal.SharedApi;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.List;
import java.util.Objects;

/// Loads the classes of a Java unit: those of the JDK, the API that it shares with Hypha, and its own jars.
final class UnitClassLoader extends UnitLoader implements CopyableLoader {
    static {
        registerAsParallelCapable();
    }

    private static final ClassLoader HYPHA = UnitClassLoader.class.getClassLoader();

    private final List<String> shared;

    UnitClassLoader(String version, URL[] jars) {
        super(version, jars);
        shared = SharedApi.prefixes(this, HYPHA);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isShared(name)) {
            try {
                return HYPHA.loadClass(name);
            } catch (ClassNotFoundException e) {
                // The unit brings a part of Hypha that the node lacks.
            }
        }
        return super.loadClass(name, resolve);
    }

    @Override
    public String setting() {
        return getName();
    }

    boolean hasLoaded(String name) {
        return findLoadedClass(name) != null;
    }

    /// Internal classes are hidden, unless Maven has put a copy into the unit. That must not run beside the node's.
    private boolean isShared(String name) {
        return shared.stream().anyMatch(name::startsWith)
                && !(name.startsWith("dev.hypha.")
                        && name.contains(".internal.")
                        && findResource(name.replace('.', '/') + ".class") == null);
    }

    /// Defines a copy of one of Hypha's classes as a part of the unit.
    Class<?> adopt(Class<?> type) throws IOException {
        try (InputStream in = Objects.requireNonNull(type.getResourceAsStream(type.getSimpleName() + ".class"))) {
            byte[] code = in.readAllBytes();
            return defineClass(type.getName(), code, 0, code.length);
        }
    }
}
