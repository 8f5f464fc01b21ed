package dev.hypha.spi;

import dev.hypha.DistributedRuntime;
import dev.hypha.Shared;
import dev.hypha.SharedValueException;
import dev.hypha.spi.internal.Services;
import java.util.List;

/// Reads [Shared] values. The artifact `blobs` lists its implementation in `META-INF/services`. Not for
/// applications.
public abstract class SharedValues {
    /// Bound while values are encoded for a store that outlasts shared values. The codec then refuses references.
    public static final ScopedValue<Boolean> STORING = ScopedValue.newInstance();

    /// The context of a call that runs outside its node, and so reads values without a runtime.
    public interface Source {
        /// Does what [Shared#get] describes.
        ///
        /// @param shared the reference
        /// @param <T> the type of the value
        /// @return the value
        <T> T get(Shared<T> shared);

        /// Does what [Shared#derive] describes.
        ///
        /// @param shared the reference
        /// @param type tells the objects of one value apart
        /// @param derivation builds the object
        /// @param <T> the type of the value
        /// @param <D> the type of the object
        /// @param <E> what the derivation may throw
        /// @return the object
        /// @throws E if the derivation does
        default <T, D, E extends Exception> D derive(
                Shared<T> shared, Class<D> type, Shared.Derivation<? super T, ? extends D, E> derivation) throws E {
            throw new UnsupportedOperationException(getClass().getName() + " keeps no derived objects");
        }
    }

    private static final class Found {
        static final List<SharedValues> ALL = Services.load(SharedValues.class);
    }

    /// For implementations.
    protected SharedValues() {}

    /// Returns the implementation.
    ///
    /// @return the same object on each call
    public static SharedValues find() {
        if (Found.ALL.isEmpty()) {
            throw new SharedValueException(
                    "HYP-SHARE-003 this node cannot read shared values; add dev.hypha:blobs to its class path");
        }
        return Found.ALL.getFirst();
    }

    /// Does what [Shared#get] describes, on the node of a runtime.
    ///
    /// @param runtime the runtime of the running call
    /// @param shared the reference
    /// @param <T> the type of the value
    /// @return the value
    public abstract <T> T get(DistributedRuntime runtime, Shared<T> shared);

    /// Does what [Shared#derive] describes, on the node of a runtime.
    ///
    /// @param runtime the runtime of the running call
    /// @param shared the reference
    /// @param type tells the objects of one value apart
    /// @param derivation builds the object
    /// @param <T> the type of the value
    /// @param <D> the type of the object
    /// @param <E> what the derivation may throw
    /// @return the object
    /// @throws E if the derivation does
    public <T, D, E extends Exception> D derive(
            DistributedRuntime runtime,
            Shared<T> shared,
            Class<D> type,
            Shared.Derivation<? super T, ? extends D, E> derivation)
            throws E {
        throw new UnsupportedOperationException(getClass().getName() + " keeps no derived objects");
    }

    /// Names the bytes of a value. Unlike its key, this is the same each time that they are shared.
    ///
    /// @param shared the reference
    /// @return a string that gives no right to read it
    public String contentOf(Shared<?> shared) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot name the content of a value");
    }
}
