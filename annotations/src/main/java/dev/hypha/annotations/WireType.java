package dev.hypha.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a class whose objects can be sent to other machines.
///
/// Records, enums, sealed hierarchies, collections and the JDK's value types do not need this annotation. A plain
/// class needs it: with it, the author states that the fields are the whole value.
///
/// A marked class or record can also be the value of an `Object`, or of an interface or abstract class that is not
/// sealed. Mark such an interface itself if all its implementations are in other modules. [WireTypes] marks classes
/// that you cannot change.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface WireType {
    /// The name that identifies the type on all nodes; by default the binary name of the class.
    String name() default "";
}
