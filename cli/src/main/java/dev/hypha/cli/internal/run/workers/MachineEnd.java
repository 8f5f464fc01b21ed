package dev.hypha.cli.internal.run.workers;

import java.util.Optional;

/// Why a scheduler has taken a worker's machine.
///
/// @param reason in the scheduler's words
/// @param remedy present if this is a limit that each of its machines has
public record MachineEnd(String reason, Optional<String> remedy) {}
