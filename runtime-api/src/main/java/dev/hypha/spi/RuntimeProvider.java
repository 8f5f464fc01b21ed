package dev.hypha.spi;

import dev.hypha.DistributedRuntime;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.Services;
import java.nio.file.Path;
import java.util.List;

/// Starts a runtime from a configuration file; found by [java.util.ServiceLoader] behind [DistributedRuntime#open].
public interface RuntimeProvider {
    /// Starts the runtime that the file describes.
    ///
    /// @param file the configuration
    /// @return the runtime
    DistributedRuntime start(Path file);

    /// Starts the runtime that the environment variables describe, or a local one.
    ///
    /// @return the runtime
    default DistributedRuntime start() {
        throw new UnsupportedOperationException(
                getClass().getName() + " needs a file; use DistributedRuntime.open(Path)");
    }

    /// Starts the runtime that the file describes, with the provider on the class path.
    ///
    /// @param file the configuration
    /// @return the runtime
    static DistributedRuntime open(Path file) {
        return find().start(file);
    }

    /// Does what [DistributedRuntime#open()] describes.
    ///
    /// @return the runtime
    static DistributedRuntime open() {
        return Launcher.current().map(Launcher::open).orElseGet(() -> find().start());
    }

    private static RuntimeProvider find() {
        List<RuntimeProvider> providers = Services.load(RuntimeProvider.class);
        if (providers.isEmpty()) {
            throw new IllegalStateException(
                    "no runtime on the class path; add dev.hypha:runtime-cluster, which runs local and clustered"
                            + " nodes");
        }
        return providers.getFirst();
    }
}
