package dev.hypha.pipeline;

import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// A reference to the elements of one call, which lie in numbered buckets on its worker's disk.
/// [Pipeline#shuffle] turns those of all calls into one [Bucket] for each number.
///
/// ```java
/// @DistributedFunction(idempotent = true)
/// static Buckets<String> split(DataFile log) throws IOException {
///     return Buckets.of(Files.lines(log.path()), line -> line, 64);
/// }
/// ```
///
/// Writing takes a few megabytes of heap, however many elements there are.
///
/// @param key whoever knows it can read the elements, so keep it out of logs. Its form is not a part of the API
/// @param <T> the type of the elements: any that can be sent, but no `DataFile`
@SuppressWarnings("UnusedTypeParameter") // it gives each Bucket its type
public record Buckets<T>(String key) {
    /// Puts elements with equal keys into the same bucket, in every JVM. Records and collections count by their
    /// content, and so do arrays; `equals` and `hashCode` are not called.
    ///
    /// @param elements read to their end, and closed
    /// @param key gives a string, a number, an enum, a value of the JDK such as a date, or a record, list or
    ///     array of those. An object of any other class is refused
    /// @param count how many buckets there are, from 1 to 10,000. All calls of a shuffle need the same
    /// @param <T> the type of the elements
    /// @return the reference
    /// @throws IllegalStateException if no distributed function runs on this thread
    /// @throws java.io.UncheckedIOException if the worker's disk is full
    public static <T> Buckets<T> of(Stream<? extends T> elements, Function<? super T, ?> key, int count) {
        return new Buckets<>(FunctionValues.current()
                .write(elements, count, (writer, element) -> writer.bucketOf(key.apply(element))));
    }

    /// Like [#of], with buckets that the function chooses, as for a sort by ranges.
    ///
    /// @param elements read to their end, and closed
    /// @param bucket gives a number from 0 to `count - 1`
    /// @param count how many buckets there are, from 1 to 10,000. All calls of a shuffle need the same
    /// @param <T> the type of the elements
    /// @return the reference
    /// @throws IllegalArgumentException if a number is out of that range
    /// @throws IllegalStateException if no distributed function runs on this thread
    /// @throws java.io.UncheckedIOException if the worker's disk is full
    public static <T> Buckets<T> numbered(Stream<? extends T> elements, ToIntFunction<? super T> bucket, int count) {
        return new Buckets<>(
                FunctionValues.current().write(elements, count, (_, element) -> bucket.applyAsInt(element)));
    }

    /// Leaves out the key.
    @Override
    public String toString() {
        return "buckets";
    }
}
