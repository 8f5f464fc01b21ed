/// Measures batches on distant and on many workers. The calls hold a processor and sleep, so that one small machine can
/// stand for large hosts.
@NullMarked
package dev.hypha.bench.network;

import org.jspecify.annotations.NullMarked;
