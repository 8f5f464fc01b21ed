package dev.hypha.units.internal;

import dev.hypha.units.UnitCopy;
import java.util.List;

/// What one worker reports about its units.
///
/// @param off why it takes none; empty if it does
record WorkerStatus(String off, List<UnitCopy> copies, List<String> warnings) {}
