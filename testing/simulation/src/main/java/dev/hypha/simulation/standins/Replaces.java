package dev.hypha.simulation.standins;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a static method that rewritten classes call instead of the method with its name and parameters.
///
/// For an instance method, the first parameter is the receiver. The simulation fails if there is no such method.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {
    /// Returns the class that has the method.
    Class<?> value();
}
