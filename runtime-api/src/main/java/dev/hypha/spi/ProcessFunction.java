package dev.hypha.spi;

import dev.hypha.spi.internal.Services;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A function of a class with `@OwnProcess`. To a node it is a static function, which hands its arguments to a child
/// JVM.
///
/// @param <A> the generated record of its arguments
/// @param <R> its result, boxed; `Void` if it has none
public abstract class ProcessFunction<A, R> extends FunctionDescriptor<A, R> {
    /// Runs such functions. The artifact `processes` lists its implementation in `META-INF/services`. Not for
    /// applications.
    public interface Runner {
        /// Does what [FunctionDescriptor#invoke] describes, for the call that runs on this thread.
        ///
        /// @param function the function
        /// @param arguments its arguments
        /// @param <A> their record
        /// @return its result
        /// @throws Throwable what ends the call
        <A> @Nullable Object run(ProcessFunction<A, ?> function, A arguments) throws Throwable;
    }

    private static final class Found {
        static final List<Runner> ALL = Services.load(Runner.class);
    }

    /// For generated code.
    ///
    /// @param id the stable id
    /// @param name the name that identifies it on all nodes
    /// @param signature parameter types and result
    /// @param traits what the function declares, and what the processor found out
    /// @param needs the amounts of the resources that stand for its needs
    /// @param options how its calls run
    protected ProcessFunction(
            long id,
            String name,
            String signature,
            FunctionTraits traits,
            Map<String, Long> needs,
            FunctionOptions options) {
        super(id, name, signature, traits, needs, options);
    }

    /// {@return the class that declares the function}
    public abstract ProcessClass owner();

    /// Runs the function in this JVM.
    ///
    /// @param arguments its arguments
    /// @param receiver what [ProcessClass#newReceiver] has returned
    /// @return as [FunctionDescriptor#invoke]
    /// @throws Throwable whatever it throws
    public abstract @Nullable Object invokeHere(A arguments, @Nullable Object receiver) throws Throwable;

    @Override
    public final @Nullable Object invoke(A arguments, @Nullable Object receiver) throws Throwable {
        if (Found.ALL.isEmpty()) {
            throw new IllegalStateException(
                    "HYP-PROC-002 " + owner().name()
                            + " has @OwnProcess, but this node cannot start child processes; add dev.hypha:processes to its class path");
        }
        return Found.ALL.getFirst().run(this, arguments);
    }
}
