package dev.hypha.units.internal;

import dev.hypha.units.UnitCopy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What one worker reports about its units.
///
/// @param off why it takes none; empty if it does
/// @param signers the key of each unit's last change; null from a release
/// @param owners the owner of each temporary unit by its version; null from a release
record WorkerStatus(
        String off,
        List<UnitCopy> copies,
        List<String> warnings,
        @Nullable Map<String, String> signers,
        @Nullable Map<String, String> owners) {}
