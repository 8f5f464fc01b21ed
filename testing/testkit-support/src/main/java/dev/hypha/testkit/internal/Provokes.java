package dev.hypha.testkit.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares the exceptions that a test causes on Hypha's own threads. In Hypha's build, any other one fails the test.
///
/// It holds from the start of the test to the end of its class, because a thread may throw after the last assertion.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Provokes {
    /// For each exception, a part of its `toString()`, of that of a cause, or of the line with which it is logged.
    String[] value();
}
