package dev.hypha.processor;

import java.util.ArrayList;
import java.util.List;
import javax.annotation.processing.Messager;
import javax.lang.model.element.Element;
import org.jspecify.annotations.Nullable;

/// Collects the errors in a part of a compilation, each with its element. An error does not stop the search for
/// more.
final class CompileErrors {
    private final List<Problem> found = new ArrayList<>();
    private final List<Problem> notes = new ArrayList<>();
    private boolean incomplete;

    /// Fails the compilation.
    ///
    /// @param where the element that the developer has to change
    /// @param message the error, and what to do about it
    void report(Element where, String message) {
        found.add(new Problem(where, message));
    }

    /// Fails the compilation for an error that has no place in the sources.
    ///
    /// @param message the error, and what to do about it
    void report(String message) {
        found.add(new Problem(null, message));
    }

    /// Notes a type that does not exist yet. Another processor may generate it for the next round. If none does,
    /// javac reports the error.
    void reportMissingType() {
        incomplete = true;
    }

    /// Whether a type was missing, so that the check is incomplete.
    boolean incomplete() {
        return incomplete;
    }

    /// Whether there are errors.
    boolean any() {
        return !found.isEmpty();
    }

    /// Prints the errors, in the order in which they were found.
    void print(Messager messager) {
        notes.forEach(each -> messager.printNote(each.message));
        for (Problem each : found) {
            if (each.where == null) {
                messager.printError(each.message);
            } else {
                messager.printError(each.message, each.where);
            }
        }
    }

    void addAll(CompileErrors others) {
        found.addAll(others.found);
    }

    /// Adds errors that are shown, and do not fail the compilation.
    void addAsNotes(CompileErrors others) {
        notes.addAll(others.found);
    }

    private record Problem(@Nullable Element where, String message) {}
}
