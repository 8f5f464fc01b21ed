package dev.hypha.core;

import dev.hypha.core.internal.code.BoundFunctions;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.spi.FunctionDescriptor;
import java.util.HexFormat;

/// A function of a node, with the number of its tasks there.
///
/// @param name the function's name
/// @param id the function's id on the wire, in hexadecimal; functions with the same name and different ids have
///     different signatures
/// @param traits the properties that it declares
/// @param load the number of its tasks
public record FunctionInfo(String name, String id, Traits traits, FunctionLoad load) {

    /// Whether a function belongs to Hypha or one of its libraries. These are named like `dev.hypha.graph.lead`,
    /// without a class.
    ///
    /// @param name the function's name
    /// @return false for the functions of applications
    public static boolean isInternal(String name) {
        return FunctionNames.isInternal(name);
    }

    /// The properties that a function declares.
    ///
    /// @param bound whether the node can run it: it is static, or an object is bound for it
    /// @param idempotent whether running it twice has the same effect as running it once
    /// @param nonBlocking whether it may run on event loops
    /// @param checkpointed whether it declares checkpoints
    public record Traits(boolean bound, boolean idempotent, boolean nonBlocking, boolean checkpointed) {}

    static FunctionInfo of(BoundFunctions.Entry entry, FunctionLoad load) {
        FunctionDescriptor<?, ?> function = entry.descriptor();
        return new FunctionInfo(
                function.name(),
                HexFormat.of().toHexDigits(function.id()),
                new Traits(
                        !entry.isUnbound(),
                        function.traits().idempotent(),
                        function.traits().nonBlocking(),
                        function.checkpointType() != null),
                load);
    }
}
