package dev.hypha.core.internal.bridge;

import java.util.Set;

/// What a worker tells its callers about one version of a unit.
///
/// @param version such as `shop:2`
/// @param activation 0 unless it is the active version. Callers take the version with the highest number
/// @param trouble why the worker cannot load it; empty if it can
/// @param idempotent the ids of functions that are idempotent although their callers' code does not say so
public record UnitOffer(String version, long activation, String trouble, Set<Long> idempotent) {
    /// So many ids fit into a control frame.
    public static final int IDEMPOTENT_MAX = 1024;

    private static final int TROUBLE_CHARS_MAX = 1000;

    /// Cuts a long reason.
    public UnitOffer {
        trouble = trouble.length() > TROUBLE_CHARS_MAX ? trouble.substring(0, TROUBLE_CHARS_MAX) : trouble;
        idempotent = Set.copyOf(idempotent);
    }
}
