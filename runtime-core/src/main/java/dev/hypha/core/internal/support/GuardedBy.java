package dev.hypha.core.internal.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names the lock that a thread must hold to use a field or to call a method.
///
/// Error Prone checks every annotation of this name. Its own one stays in class files, so `javac -Xlint` would warn
/// in programs that lack its jar.
@Retention(RetentionPolicy.SOURCE)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface GuardedBy {
    /// The lock as an expression, such as `this`.
    String value();
}
