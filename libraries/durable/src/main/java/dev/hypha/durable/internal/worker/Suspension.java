package dev.hypha.durable.internal.worker;

/// Unwinds a parent that will run again. It is no exception, so that the function's `catch` does not take it for a
/// failure.
final class Suspension extends Error {
    private static final long serialVersionUID = 1;

    Suspension(String id) {
        super("the durable call '" + id + "' continues in another run; let this error escape", null, false, false);
    }
}
