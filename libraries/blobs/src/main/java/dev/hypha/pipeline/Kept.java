package dev.hypha.pipeline;

import dev.hypha.blobs.internal.kept.Location;

/// A reference to one object that stays on the worker that has made it. Only the reference returns to the caller, and
/// its [Pipeline] sends later calls to that worker.
///
/// ```java
/// @DistributedFunction(idempotent = true)
/// static Kept<double[]> load(DataFile file) throws IOException {
///     return Kept.of(parse(file.path()));
/// }
///
/// @DistributedFunction(idempotent = true)
/// static double sum(Kept<double[]> numbers) {
///     return DoubleStream.of(numbers.get()).sum();
/// }
/// ```
///
/// It can be a parameter or the result of a function, also within records, lists, the values of maps, and `Optional`.
///
/// @param key whoever knows it can read the value, so keep it out of logs. Its form is not a part of the API
/// @param <T> the type of the value: any that can be sent, but no `DataFile`
public record Kept<T>(String key) {
    /// Keeps an object on this worker, if the function returns the reference. If the worker is lost, the pipeline
    /// calls the function again, which must then give an equal value.
    ///
    /// @param value nobody may change it once the function has returned
    /// @param <T> its type
    /// @return the reference
    /// @throws IllegalStateException if no distributed function runs on this thread
    /// @throws IllegalArgumentException if it is the value of another `Kept`
    public static <T> Kept<T> of(T value) {
        return new Kept<>(FunctionValues.current().keep(value, Location.Kind.OBJECT));
    }

    /// Like [#of], for a value that the function would not make the same again, such as a random sample. A second
    /// worker stores a copy. If both are lost after the value was read, the pipeline fails.
    ///
    /// @param value nobody may change it once the function has returned
    /// @param <T> its type
    /// @return the reference
    /// @throws IllegalStateException if no distributed function runs on this thread
    /// @throws IllegalArgumentException if it is the value of another `Kept`
    public static <T> Kept<T> twice(T value) {
        return new Kept<>(FunctionValues.current().keep(value, Location.Kind.UNIQUE_OBJECT));
    }

    /// Returns the object within a function; the program itself uses [Pipeline#get]. On another worker, it is fetched
    /// first. All calls of a worker get the same object, and must not change it.
    ///
    /// If the value is lost, this throws and the attempt fails, even if the function catches that. The pipeline
    /// then makes the value again, and repeats the call.
    ///
    /// @return the value
    /// @throws IllegalStateException if no distributed function runs on this thread
    /// @throws java.util.concurrent.CancellationException if the thread is interrupted; the flag stays set
    @SuppressWarnings("unchecked") // it was made of a T
    public T get() {
        return (T) FunctionValues.current().read(Location.parse(key));
    }

    /// Leaves out the key.
    @Override
    public String toString() {
        return "a kept value";
    }
}
