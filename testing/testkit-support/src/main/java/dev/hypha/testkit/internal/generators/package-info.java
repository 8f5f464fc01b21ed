/// Inputs that a seed draws: tables, queries, events and workflows.
///
/// The tests of their modules check laws with them, and `compatibility` gives them to the last releases. So they use
/// nothing of Hypha. A change to a generator changes what its seeds draw, also the examples in
/// `testing/compatibility/seed-differences.yaml`.
@NullMarked
package dev.hypha.testkit.internal.generators;

import org.jspecify.annotations.NullMarked;
