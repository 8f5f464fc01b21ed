/// Finds the code that a function reaches, by reading class files. Start at [Reach].
///
/// The program's own code is followed method by method, and libraries class by class. Hypha and the JDK are left out.
/// The hashes are stored by `remember`, so a change in how they are made runs every stored batch again.
@NullMarked
package dev.hypha.core.internal.reach;

import org.jspecify.annotations.NullMarked;
