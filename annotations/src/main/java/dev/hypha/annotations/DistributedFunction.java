package dev.hypha.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a method that can run on any node of a cluster.
///
/// The annotation processor checks the signature (parameters and result must have types that can be sent to other
/// machines), gives the function a stable id, and generates a class `<Class>Calls` with one typed factory per
/// function:
///
/// ```java
/// final class WordCount {
///     @DistributedFunction(idempotent = true)
///     static Map<String, Long> count(String text) { ... }
/// }
///
/// Map<String, Long> counts = runtime.spawn(WordCountCalls.count(text)).join();
/// ```
///
/// A static method needs no object. An instance method runs on the object that the node has bound for its class
/// (`builder.bind(Geocoder.class, geocoder)`); a node without such an object refuses the call before it starts. The
/// method may have any visibility but `private`, and may throw checked exceptions. A method that returns
/// `CompletionStage<R>` is a function with result `R`: the node awaits the stage.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface DistributedFunction {
    /// The name that identifies the function on all nodes; by default `<binary class name>.<method>`.
    ///
    /// The id of a function is computed from this name, the signature and the [#version]. An explicit name
    /// makes the id independent of the class's and the method's names, so that both can be renamed.
    String name() default "";

    /// Whether running the function twice has the same effect as running it once.
    ///
    /// Only an idempotent function is tried again after it threw, or after its node was lost while it may have been
    /// running, and only as often as the `RetryPolicy` of its caller allows.
    boolean idempotent() default false;

    /// The type of the function's checkpoints, if it saves any. The function passes objects of this type to
    /// `TaskContext.checkpoint`, and gets the last one back from `TaskContext.restored` in a later attempt.
    ///
    /// The same types are allowed as for parameters. Only an [#idempotent] function may have a checkpoint, because
    /// others have no later attempt. The type is not part of the function's id.
    Class<?> checkpoint() default void.class;

    /// The version of the function's meaning. Raise it when old callers must not call the new code.
    int version() default 1;

    /// Whether the function never blocks and takes microseconds at most, so that it may run on the thread that
    /// read the call from the network.
    ///
    /// This saves a thread switch for each call. The runtime watches this: if a call runs long, it logs a warning
    /// and runs the function on virtual threads from then on.
    boolean nonBlocking() default false;

    /// How many processors a call keeps busy, at least 1. A call runs only on a node that has so many, and waits
    /// there for its turn. Without this, nodes find out themselves whether the function computes, and then count
    /// one.
    ///
    /// Like [#memory] and [#maxPerNode], it is not part of the function's id, and `Call` has a method of the same
    /// name that overrides it.
    int processors() default 0;

    /// How much of the heap a call takes, such as `"500MB"` or `"1.5GB"`; a KB has 1,024 bytes. A call waits until
    /// so much of its node's memory is not reserved by other calls, and keeps it until it ends, also while it
    /// waits for children. What it really allocates is neither measured nor limited.
    String memory() default "";

    /// How many calls of the function may run on one node at once, at least 1; without this, any number. A call
    /// that waits for its children counts.
    int maxPerNode() default 0;

    /// How long each attempt may run, such as `"30s"` or `"1h30m"`; the time in queues does not count. It is not part
    /// of the function's id, and `Call.timeLimit` overrides it.
    ///
    /// While more than two calls of the function compute for each processor of their node, only a call's share
    /// of the time counts. An attempt can then run for up to ten times the limit.
    String timeLimit() default "";

    /// The threads on which calls run. It is not part of the function's id.
    Threads threads() default Threads.VIRTUAL;
}
