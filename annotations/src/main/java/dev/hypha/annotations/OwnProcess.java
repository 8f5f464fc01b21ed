package dev.hypha.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Runs the distributed functions of a class in child JVMs, so that a crash, an endless loop or a leak fails only its
/// own call. Callers and the ids of functions do not change. Workers need the artifact `processes`; the guide is
/// `docs/processes.md`.
///
/// ```java
/// @OwnProcess(memory = "600MB")
/// final class Scanner {
///     @DistributedFunction(idempotent = true, timeLimit = "30s")
///     static String read(byte[] scan) { ... }
/// }
/// ```
///
/// A child runs one call at a time, always on the same platform thread. First it makes one object, by
/// a constructor that takes the node's settings as a `Map<String, String>`, or else by one without parameters. If the
/// object is `AutoCloseable`, a child that is no longer needed closes it.
///
/// It is no sandbox: a child has the files, the network and the environment of its node.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface OwnProcess {
    /// The most resident memory of a child and its programs, at least `"128MB"`. About half of it is the heap.
    String memory() default "512MB";

    /// After how many calls a child is replaced, at least 1.
    int calls() default 10_000;

    /// Options of the child's JVM, one in each string, such as `"-Xmx400m"`. They override Hypha's own.
    String[] javaOptions() default {};

    /// The most children of the class on one node, at least 1, as for a licence or a device with room for one model.
    /// There are never more of one size than the node has processors.
    int children() default Integer.MAX_VALUE;

    /// Environment variables of a child and its programs, each as `"NAME=value"`.
    ///
    /// In a value, `{processors}` stands for the processors of the child's calls, and any other `{name}` for their
    /// units of that resource, such as `1` or `0,3`; it is empty for calls that require none. The child keeps these
    /// units for its whole life, and no other child has them meanwhile. So `"CUDA_VISIBLE_DEVICES={gpu}"` gives
    /// each child its own GPU. `${NAME}` stands for a variable of the node.
    String[] environment() default {};

    /// Whether a child sees only the processors of its calls, so that its libraries make no threads for the others. It
    /// sets `-XX:ActiveProcessorCount` and the variables of OpenMP, OpenBLAS and MKL, unless these are set already.
    boolean limitThreads() default false;
}
