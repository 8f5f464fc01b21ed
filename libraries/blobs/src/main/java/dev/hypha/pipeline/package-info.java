/// Batches, and jobs of several steps whose data stays on the workers. Start at [dev.hypha.pipeline.Pipeline]; the
/// guide is `docs/pipelines.md`.
@NullMarked
package dev.hypha.pipeline;

import org.jspecify.annotations.NullMarked;
