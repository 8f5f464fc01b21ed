package dev.hypha.core.internal.caller;

import dev.hypha.Call;

/// Names calls after the keys of a map.
final class KeyNames {
    private KeyNames() {}

    /// Returns the call, with the key's text as its name if it has none.
    static <R> Call<R> named(Call<R> call, Object key) {
        return call.name().isPresent() ? call : renamed(call, String.valueOf(key));
    }

    /// Returns the call with a name that contains the key's text, for failures.
    static <R> Call<R> withKey(Call<R> call, Object key) {
        Call<R> byKey = renamed(call, String.valueOf(key));
        return byKey.name().equals(call.name())
                ? call
                : renamed(call, key + ": " + call.name().orElse(""));
    }

    private static <R> Call<R> renamed(Call<R> call, String name) {
        try {
            return call.named(name);
        } catch (IllegalArgumentException e) {
            return call; // the key's text cannot be a name
        }
    }
}
