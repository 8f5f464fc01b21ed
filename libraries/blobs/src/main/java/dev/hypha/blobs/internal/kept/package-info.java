/// The values of pipelines on a worker: objects in its heap, buckets in files, and their way to other workers.
@NullMarked
package dev.hypha.blobs.internal.kept;

import org.jspecify.annotations.NullMarked;
