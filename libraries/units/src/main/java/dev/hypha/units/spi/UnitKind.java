package dev.hypha.units.spi;

import dev.hypha.DistributedRuntime;
import java.io.IOException;

/// Turns the files of a version into functions. Listed in `META-INF/services` on the workers.
///
/// The worker has checked the signature and the hashes. Both methods refuse with a
/// [dev.hypha.units.UnitException].
public interface UnitKind {
    /// The name in deployments.
    ///
    /// @return such as `wasm`
    String name();

    /// Checks an upload, without running any of its code.
    ///
    /// @param files the version
    /// @param runtime the worker
    /// @throws IOException if a file cannot be read
    void check(UnitFiles files, DistributedRuntime runtime) throws IOException;

    /// Loads a version that was checked, on a platform thread.
    ///
    /// @param files the version; the files stay until the code is closed
    /// @param runtime the worker
    /// @return the code
    /// @throws IOException if a file cannot be read
    UnitCode load(UnitFiles files, DistributedRuntime runtime) throws IOException;
}
