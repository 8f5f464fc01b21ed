/// Worker processes on this machine, for samples that need more than one JVM. Real clusters have no such code: there,
/// workers are started by `hypha node`.
@NullMarked
package dev.hypha.samples.workers;

import org.jspecify.annotations.NullMarked;
