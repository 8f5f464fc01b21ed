package dev.hypha.wasm;

import dev.hypha.wasm.internal.GuestThreads;
import dev.hypha.wasm.internal.Limits;
import dev.hypha.wasm.internal.ModuleCheck;
import dev.hypha.wasm.internal.Program;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// A module that runs in this process, without a runtime. It has the same limits as on a node. Thread safe; calls run
/// one after the other.
public final class LocalModule implements AutoCloseable {
    private final Program program;
    private final GuestThreads threads = new GuestThreads(1);

    private LocalModule(Program program) {
        this.program = program;
    }

    /// Checks and compiles a module.
    ///
    /// @param name the name for messages
    /// @param module its bytes
    /// @param options its limits
    /// @param settings its configuration
    /// @param hostFunctions those from which the options grant some
    /// @return the module, which the caller must close
    /// @throws WasmException if it is refused
    public static LocalModule load(
            String name,
            byte[] module,
            WasmOptions options,
            Map<String, String> settings,
            HostFunctions hostFunctions) {
        Limits limits = Limits.of(options.values());
        return new LocalModule(
                new Program(ModuleCheck.check(name, module, limits, hostFunctions), settings, options.grantedFiles()));
    }

    /// The exports that can be called.
    ///
    /// @return their names, in order
    public List<String> exports() {
        return program.exports();
    }

    /// Calls an export.
    ///
    /// @param export its name
    /// @param input its input
    /// @param log gets the level and the text of each line that the guest writes
    /// @return the output
    /// @throws WasmException if the guest fails, traps or reaches a limit
    /// @throws InterruptedException if the thread is interrupted; the guest is stopped
    public Metered<byte[]> call(String export, byte[] input, BiConsumer<String, String> log)
            throws InterruptedException {
        return program.call(threads, export, input, log);
    }

    @Override
    public void close() {
        threads.close();
        program.close();
    }
}
