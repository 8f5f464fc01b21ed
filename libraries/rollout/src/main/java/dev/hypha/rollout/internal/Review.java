package dev.hypha.rollout.internal;

import java.util.function.Consumer;

/// Takes what is only checked at submission. A factory must not report these things: it also runs for stored plans,
/// and would keep them from being rolled back.
record Review(Consumer<String> mistakes, Consumer<String> warnings) {

    /// The plan cannot be right.
    void refuse(String mistake) {
        mistakes.accept(mistake);
    }

    /// The plan may be wrong.
    void warn(String doubt) {
        warnings.accept(doubt);
    }

    /// Puts a place in the plan before each sentence.
    Review at(String path) {
        return new Review(text -> refuse(path + ": " + text), text -> warn(path + ": " + text));
    }
}
