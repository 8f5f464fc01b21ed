/// How workers agree on units, store their files and load them. Not for applications.
///
/// A [UnitState] says which versions of one unit exist, and which is active. The [Deployer] signs each new state. On a
/// worker, [States] takes those that it can verify, [Transfers] gets their files, and [Versions] loads them.
@NullMarked
package dev.hypha.units.internal;

import org.jspecify.annotations.NullMarked;
