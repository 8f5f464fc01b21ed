/// Large values and files that each node receives only once.
///
/// Start at [dev.hypha.blobs.Sharing]. The guide is `docs/shared-values.md`.
@NullMarked
package dev.hypha.blobs;

import org.jspecify.annotations.NullMarked;
