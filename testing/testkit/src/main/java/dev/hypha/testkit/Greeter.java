package dev.hypha.testkit;

import dev.hypha.annotations.DistributedFunction;

/// An object that is bound on a node, for the suites about instance methods. Fixtures bind `new Greeter("Hello")` on
/// every node.
public class Greeter {
    private final String word;

    /// Creates a greeter.
    ///
    /// @param word the greeting word
    public Greeter(String word) {
        this.word = word;
    }

    /// Returns a greeting.
    ///
    /// @param name the name of the person to greet
    /// @return the greeting
    @DistributedFunction
    public String greet(String name) {
        return word + " " + name;
    }
}
