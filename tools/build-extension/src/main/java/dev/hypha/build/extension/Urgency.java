package dev.hypha.build.extension;

/// How soon tests run. The likeliest failure comes first.
enum Urgency {
    /// The classes that have failed when they last ran.
    FAILED,
    /// Those of a module whose own code has not passed yet.
    CHANGED,
    OTHER
}
