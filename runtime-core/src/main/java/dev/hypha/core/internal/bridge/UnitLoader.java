package dev.hypha.core.internal.bridge;

import dev.hypha.spi.internal.Services;
import java.net.URL;
import java.net.URLClassLoader;
import org.jspecify.annotations.Nullable;

/// The class loader of a unit. A node tells by it which unit a function or a thread belongs to.
public abstract class UnitLoader extends URLClassLoader implements Services.OfUnit {
    static {
        registerAsParallelCapable();
    }

    private volatile @Nullable InstalledUnit unit;

    /// Creates a loader whose parent has only the JDK.
    ///
    /// @param version stack traces show it
    protected UnitLoader(String version, URL[] jars) {
        super(version, jars, getPlatformClassLoader());
    }

    /// The unit, or null before it is installed.
    public final @Nullable InstalledUnit unit() {
        return unit;
    }

    /// Called by the node.
    public final void belongsTo(InstalledUnit installed) {
        unit = installed;
    }
}
