package dev.hypha.pipeline;

import dev.hypha.blobs.internal.kept.BucketSources;
import java.util.stream.Stream;

/// A reference to the elements that all calls of a [Pipeline#shuffle] have put into one of their [Buckets].
///
/// ```java
/// @DistributedFunction(idempotent = true)
/// static long distinct(Bucket<String> lines) {
///     return lines.stream().distinct().count();
/// }
/// ```
///
/// @param number from 0
/// @param key whoever knows it can read the elements, so keep it out of logs. Its form is not a part of the API
/// @param <T> the type of the elements
public record Bucket<T>(int number, String key) {
    /// Reads the elements straight from their workers, a few megabytes at a time. So a bucket may be larger than the
    /// heap. Those of the first call come first, in the order in which it has written them. It can be called again.
    ///
    /// If a part is lost, the stream throws and the attempt fails, even if the function catches that. The pipeline
    /// then makes the part again, and repeats the call.
    ///
    /// @return a stream that needs no closing
    /// @throws IllegalStateException if no distributed function runs on this thread
    @SuppressWarnings("unchecked") // they were written as Ts
    public Stream<T> stream() {
        return (Stream<T>) FunctionValues.current().stream(BucketSources.parse(key), number);
    }

    /// Leaves out the key.
    @Override
    public String toString() {
        return "bucket " + number;
    }
}
