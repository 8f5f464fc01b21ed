package dev.hypha.annotations;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Lists classes as if they had [WireType], such as generated ones or those of another jar. The classes of their
/// fields are included if they are in the same package. The list holds for all functions of its compilation.
///
/// ```java
/// @WireTypes(Invoice.class)
/// final class Billing {}
/// ```
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface WireTypes {
    /// The classes, whose fields are their whole values.
    Class<?>[] value();
}
