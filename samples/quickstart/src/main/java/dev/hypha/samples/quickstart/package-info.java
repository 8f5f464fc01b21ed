/// The word count of `./hypha quickstart`: a driver, worker processes, and text cut into shards.
///
/// Begin with [Quickstart]; [ShardCounter] has the function that runs on the workers.
@NullMarked
package dev.hypha.samples.quickstart;

import org.jspecify.annotations.NullMarked;
