package dev.hypha.rollout.spi;

import java.net.URI;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads and writes whole documents of configuration for the step `set-configuration`. That step keeps the snapshots
/// and detects conflicts. Must be thread safe.
public interface ConfigurationStore {

    /// Reads a document.
    ///
    /// @param target its address
    /// @return its bytes, or empty if it does not exist
    /// @throws Exception if that is not known
    Optional<byte[]> read(URI target) throws Exception;

    /// Replaces a document atomically. It is also called if nothing changes, so that the store can learn the token.
    ///
    /// @param target its address
    /// @param content empty to delete it
    /// @param replaces tells whether the current content may be replaced; check it in the same step as the write
    /// @param context has the key and the token
    /// @return false if the current content may not be replaced
    /// @throws Exception if the write has failed, or its token is refused
    boolean write(URI target, Optional<byte[]> content, Predicate<Optional<byte[]>> replaces, StepContext context)
            throws Exception;
}
