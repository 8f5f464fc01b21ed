package dev.hypha.wasm;

import java.util.HashMap;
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
    public static final HostFunctions NONE = new HostFunctions(Map.of());

    private final Map<String, Body> byName;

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

    private HostFunctions(Map<String, Body> byName) {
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
        return new HostFunctions(Map.copyOf(all));
    }

    /// Finds a function.
    ///
    /// @param name the name of the import
    /// @return empty if there is none
    public Optional<Body> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
