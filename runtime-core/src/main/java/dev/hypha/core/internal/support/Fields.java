package dev.hypha.core.internal.support;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// Finds the handles for atomic changes of fields.
public final class Fields {
    private Fields() {}

    /// Returns the handle of a field of the class that has made the lookup.
    public static VarHandle handle(MethodHandles.Lookup owner, String name, Class<?> type) {
        try {
            return owner.findVarHandle(owner.lookupClass(), name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }
}
