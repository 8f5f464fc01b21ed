package dev.hypha.spi;

import dev.hypha.CallOptions;
import dev.hypha.Placement;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Everything that a runtime needs to know about a distributed function. The processor generates one constant for
/// each function.
///
/// Instances are immutable, and equal by identity.
///
/// @param <A> the generated record of its arguments
/// @param <R> its result, boxed; `Void` if it has none
public abstract class FunctionDescriptor<A, R> {
    private final long id;
    private final String name;
    private final String signature;
    private final FunctionTraits traits;
    private final CallOptions callOptions;
    private final FunctionOptions options;

    /// For generated code.
    ///
    /// @param id the stable id: [#idOf] of the name, the signature and the version
    /// @param name the name that identifies it on all nodes
    /// @param signature parameter types and result, such as
    ///     `(java.lang.String,int)java.util.Map<java.lang.String,java.lang.Long>`
    /// @param traits what the function declares, and what the processor found out
    protected FunctionDescriptor(long id, String name, String signature, FunctionTraits traits) {
        this(id, name, signature, traits, Map.of());
    }

    /// For the generated code of a function that declares needs.
    ///
    /// @param id the stable id
    /// @param name the name that identifies it on all nodes
    /// @param signature parameter types and result
    /// @param traits what the function declares, and what the processor found out
    /// @param needs the amounts of the resources that stand for its needs
    protected FunctionDescriptor(
            long id, String name, String signature, FunctionTraits traits, Map<String, Long> needs) {
        this(id, name, signature, traits, needs, FunctionOptions.DEFAULT);
    }

    /// For the generated code of a function that declares how its calls run.
    ///
    /// @param id the stable id
    /// @param name the name that identifies it on all nodes
    /// @param signature parameter types and result
    /// @param traits what the function declares, and what the processor found out
    /// @param needs the amounts of the resources that stand for its needs
    /// @param options how its calls run
    protected FunctionDescriptor(
            long id,
            String name,
            String signature,
            FunctionTraits traits,
            Map<String, Long> needs,
            FunctionOptions options) {
        this.options = options;
        this.id = id;
        this.name = name;
        this.signature = signature;
        this.traits = traits;
        this.callOptions = needs.isEmpty() ? CallOptions.DEFAULT : requiring(needs);
    }

    private static CallOptions requiring(Map<String, Long> needs) {
        Placement placement = Placement.ANY;
        for (var each : needs.entrySet()) {
            placement = placement.requiring(each.getKey(), each.getValue());
        }
        CallOptions rest = CallOptions.DEFAULT;
        return new CallOptions(
                placement, rest.timeout(), rest.retry(), rest.priority(), rest.idempotencyKey(), rest.resumedFrom());
    }

    /// The stable id of a function: the 64-bit FNV-1a hash of the UTF-8 bytes of `name`, a space,
    /// `signature`, a space and the decimal version.
    ///
    /// @see <a href="http://www.isthe.com/chongo/tech/comp/fnv/">Fowler, Noll, Vo: FNV hash</a>
    /// @param name the name
    /// @param signature the signature
    /// @param version the version
    /// @return the id
    public static long idOf(String name, String signature, int version) {
        return StableHash.of(name + " " + signature + " " + version);
    }

    /// Runs the function.
    ///
    /// @param arguments its arguments
    /// @param receiver the object bound for [#receiverType], null for a static method
    /// @return its result, or a `CompletionStage` of it if [FunctionTraits#awaited]; null if it has none
    /// @throws Throwable whatever it throws
    public abstract @Nullable Object invoke(A arguments, @Nullable Object receiver) throws Throwable;

    /// Writes the arguments.
    ///
    /// @param arguments the arguments
    /// @param out the writer to use
    public abstract void writeArguments(A arguments, WireWriter out);

    /// Reads what [#writeArguments] wrote.
    ///
    /// @param in the reader to use
    /// @return the arguments
    public abstract A readArguments(WireReader in);

    /// Writes the result.
    ///
    /// @param result the result
    /// @param out the writer to use
    public abstract void writeResult(@Nullable R result, WireWriter out);

    /// Reads what [#writeResult] wrote.
    ///
    /// @param in the reader to use
    /// @return the result
    public abstract @Nullable R readResult(WireReader in);

    /// The class of the bound object on which an instance method runs.
    ///
    /// @return the class, or null for a static method
    public @Nullable Class<?> receiverType() {
        return null;
    }

    /// The class of the function's checkpoints.
    ///
    /// @return the class, or null if it makes none
    public @Nullable Class<?> checkpointType() {
        return null;
    }

    /// The stable 64-bit id, which identifies the function in messages.
    ///
    /// @return the id
    public final long id() {
        return id;
    }

    /// The name.
    ///
    /// @return the name
    public final String name() {
        return name;
    }

    /// Parameter types and result.
    ///
    /// @return the signature, with type arguments
    public final String signature() {
        return signature;
    }

    /// What the function declares, and what the processor found out.
    ///
    /// @return the traits
    public final FunctionTraits traits() {
        return traits;
    }

    /// The options with which its calls begin. Their placement requires what the function declares to need.
    ///
    /// @return [CallOptions#DEFAULT] itself if it declares no needs
    public final CallOptions callOptions() {
        return callOptions;
    }

    /// How the function declares that its calls run.
    ///
    /// @return the options
    public final FunctionOptions declaredOptions() {
        return options;
    }

    /// Name and signature.
    @Override
    public final String toString() {
        return name + signature;
    }
}
