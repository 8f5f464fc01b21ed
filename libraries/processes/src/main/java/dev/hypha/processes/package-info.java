/// Runs the functions of a class with [dev.hypha.annotations.OwnProcess] in child JVMs, which can be killed.
///
/// The annotation and this artifact are all that a program needs. If a child dies, its call fails with a
/// [dev.hypha.processes.ProcessEndedException]. The guide is `docs/processes.md`.
@NullMarked
package dev.hypha.processes;

import org.jspecify.annotations.NullMarked;
