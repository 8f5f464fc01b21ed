package dev.hypha.units.internal;

import java.util.List;

/// A worker's answer. Refusals are results, so that they do not count as failures of the function.
///
/// @param refusal begins with a code; empty if the worker agrees
/// @param text what the function describes
/// @param missing the files that the worker lacks
/// @param states the states that it has
record Reply(String refusal, String text, List<Blob> missing, List<Signed> states) {
    static final Reply OK = of("");

    static Reply of(String text) {
        return new Reply("", text, List.of(), List.of());
    }

    static Reply refusing(String why) {
        return new Reply(why, "", List.of(), List.of());
    }

    boolean isRefusal() {
        return !refusal.isEmpty();
    }
}
