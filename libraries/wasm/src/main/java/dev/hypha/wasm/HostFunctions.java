package dev.hypha.wasm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The Java functions that a node offers to modules. A module imports them from `extism:host/user`, and gets only
/// those that its deployment names. Immutable.
///
/// ```java
/// NodeSetup setup = node -> node.bind(HostFunctions.class, HostFunctions.NONE.with("echo", input -> input));
/// ```
public final class HostFunctions {
    /// No functions.
    public static final HostFunctions NONE = new HostFunctions(Map.of(), Map.of());

    private final Map<String, Body> byName;
    private final Map<String, BodyOfSeveral> ofSeveral;

    /// Runs on the guest's thread, as a part of its call. Its time counts towards the module's limit.
    @FunctionalInterface
    public interface Body {
        /// Answers a guest.
        ///
        /// @param input the guest's block, which cannot be trusted; empty if the import has no parameter
        /// @return the block for the guest
        /// @throws Exception to fail the call
        byte[] call(byte[] input) throws Exception;
    }

    /// A [Body] with any number of parameters.
    @FunctionalInterface
    public interface BodyOfSeveral {
        /// Answers a guest.
        ///
        /// @param inputs a block for each parameter of the import; neither they nor their number can be trusted
        /// @return the block for the guest; ignored if the import has no result
        /// @throws Exception to fail the call
        byte[] call(List<byte[]> inputs) throws Exception;
    }

    private HostFunctions(Map<String, Body> byName, Map<String, BodyOfSeveral> ofSeveral) {
        this.ofSeveral = ofSeveral;
        this.byName = byName;
    }

    /// Adds a function.
    ///
    /// @param name the name of the import
    /// @param body the function
    /// @return the new set
    public HostFunctions with(String name, Body body) {
        Map<String, Body> all = new HashMap<>(byName);
        all.put(name, body);
        return new HostFunctions(Map.copyOf(all), ofSeveral);
    }

    /// Adds a function with several parameters, such as `kv_write(key, value)`.
    ///
    /// @param name the name of the import
    /// @param body the function
    /// @return the new set
    public HostFunctions withSeveral(String name, BodyOfSeveral body) {
        Map<String, BodyOfSeveral> all = new HashMap<>(ofSeveral);
        all.put(name, body);
        return new HostFunctions(byName, Map.copyOf(all));
    }

    /// Finds the function for an import.
    ///
    /// @param name the name of the import
    /// @param parameters how many it has
    /// @return empty if there is none that takes so many
    public Optional<BodyOfSeveral> find(String name, int parameters) {
        return find(name)
                .filter(_ -> parameters <= 1)
                .<BodyOfSeveral>map(body -> inputs -> body.call(inputs.isEmpty() ? new byte[0] : inputs.getFirst()))
                .or(() -> Optional.ofNullable(ofSeveral.get(name)));
    }

    /// Finds a function.
    ///
    /// @param name the name of the import
    /// @return empty if there is none
    public Optional<Body> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
