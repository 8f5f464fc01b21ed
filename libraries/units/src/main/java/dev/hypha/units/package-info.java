/// Deploys versions of code to running nodes. Start at [Units]; the guide is `docs/units.md`.
@NullMarked
package dev.hypha.units;

import org.jspecify.annotations.NullMarked;
