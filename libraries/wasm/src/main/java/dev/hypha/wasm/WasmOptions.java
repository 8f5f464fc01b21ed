package dev.hypha.wasm;

import dev.hypha.units.Deployment;
import dev.hypha.wasm.internal.GrantedFolder;
import dev.hypha.wasm.internal.Limits;
import dev.hypha.wasm.internal.WasmKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a module may use. They are signed with it, so all nodes apply the same ones. Immutable.
///
/// ```java
/// Deployment prices = WasmOptions.DEFAULT.idempotent("quote").reusable().deploying("prices:2",
/// Path.of("prices.wasm"));
/// ```
public final class WasmOptions {
    /// A new instance for each call, with 64 MiB of memory, 16 MiB of output, 30 s, and nothing of the node.
    public static final WasmOptions DEFAULT = new WasmOptions(Map.of(), Optional.empty());

    private final Map<String, String> values;
    private final Optional<Path> folder;

    private WasmOptions(Map<String, String> values, Optional<Path> folder) {
        this.values = values;
        this.folder = folder;
    }

    private WasmOptions with(String name, Object value) {
        Map<String, String> changed = new HashMap<>(values);
        changed.put(name, value.toString());
        return new WasmOptions(Map.copyOf(changed), folder);
    }

    /// Lets calls of some exports be repeated, as `idempotent = true` does for a Java function.
    ///
    /// @param exports their names, or `*` for all
    /// @return the new options
    public WasmOptions idempotent(String... exports) {
        return with(Limits.IDEMPOTENT, String.join(",", exports));
    }

    /// Lets later calls use the instance of an earlier one, with what that has left in its memory and variables.
    ///
    /// @return the new options
    public WasmOptions reusable() {
        return with(Limits.REUSABLE, true);
    }

    /// Counts instructions, so that the result and the fuel of a call are the same everywhere. The module is then
    /// interpreted, and has no clock and no randomness.
    ///
    /// @param fuel the most that one call may use
    /// @return the new options
    public WasmOptions metered(long fuel) {
        return with(Limits.FUEL, fuel);
    }

    /// Limits the memory of an instance.
    ///
    /// @param bytes rounded down to pages of 64 KiB
    /// @return the new options
    public WasmOptions memory(long bytes) {
        return with(Limits.MEMORY, bytes);
    }

    /// Limits the output, Extism's other blocks and the variables together. The input does not count.
    ///
    /// @param bytes the limit
    /// @return the new options
    public WasmOptions output(long bytes) {
        return with(Limits.OUTPUT, bytes);
    }

    /// Limits how long a call runs, even if it has no deadline.
    ///
    /// @param limit from the moment when it gets a thread
    /// @return the new options
    public WasmOptions time(Duration limit) {
        return with(Limits.TIME, limit);
    }

    /// Grants [HostFunctions] of the nodes.
    ///
    /// @param names those that the module may import
    /// @return the new options
    public WasmOptions hostFunctions(String... names) {
        return with(Limits.HOST_FUNCTIONS, String.join(",", names));
    }

    /// Grants a copy of a folder's files, which the module can read below `/data`. Links that lead out of the folder
    /// are left out.
    ///
    /// @param path a folder of the machine that deploys
    /// @return the new options
    public WasmOptions folder(Path path) {
        return new WasmOptions(with(Limits.FOLDER, true).values, Optional.of(path));
    }

    /// Describes a version of a module with these options.
    ///
    /// @param version such as `prices:2`
    /// @param module the file
    /// @return the deployment; its settings are the module's configuration
    /// @throws WasmException if the folder cannot be read
    public Deployment deploying(String version, Path module) {
        Deployment deployment = Deployment.of(version, module).kind(WasmKind.NAME);
        for (Map.Entry<String, String> each : values.entrySet()) {
            deployment = deployment.option(each.getKey(), each.getValue());
        }
        for (Map.Entry<String, Path> each : grantedFiles()) {
            deployment = deployment.file(each.getKey(), each.getValue());
        }
        return deployment;
    }

    Map<String, String> values() {
        return values;
    }

    List<Map.Entry<String, Path>> grantedFiles() {
        return folder.map(GrantedFolder::list).orElse(List.of());
    }

    /// Keeps the imports and the texts of failures the same in all releases, as replicated state machines need
    /// them. Imports that were added after the first release with modules are refused.
    ///
    /// @return the new options
    public WasmOptions fixedHost() {
        return with(Limits.FIXED_HOST, true);
    }
}
