package dev.hypha.spi;

import java.lang.reflect.Type;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Converts values to bytes and back, for the types of a set of catalogues. Thread-safe.
///
/// The value that is read equals the value that was written; a value for which this is impossible is refused when it
/// is written. So arguments are refused before the function runs, and results after it has run. Collections keep their
/// elements, their order and their comparator, but not always their class.
public interface ValueCodec {
    /// Writes a value, self-delimiting.
    ///
    /// @param value of a catalogued type, or null
    /// @param out the writer to use
    /// @throws WireException if a type within is not catalogued, or a limit is exceeded
    void write(@Nullable Object value, WireWriter out);

    /// Reads what [#write] wrote.
    ///
    /// @param in the reader to use
    /// @return the value
    /// @throws WireException if the bytes are no value of catalogued types within the limits
    @Nullable
    Object read(WireReader in);

    /// A deep copy, as if written and read.
    ///
    /// @param value of a catalogued type, or null
    /// @return the copy; may be the value itself if it is immutable
    @Nullable
    Object copy(@Nullable Object value);

    /// Returns the codec for values that are stored and read again. Sets and maps have the same order in every process,
    /// also those of `Set.of` and those that hash enums. The format is the same.
    ///
    /// @param fields receives each class that is read, with the names of the fields that its writer had
    /// @return the codec
    default ValueCodec forStore(BiConsumer<Class<?>, Set<String>> fields) {
        return this;
    }

    /// Whether a value can be written without long preparation, such as generating code. Event loops leave other
    /// values to other threads.
    ///
    /// @param declared the immutable type of a parameter or a result
    /// @return false if [#write] may have to prepare
    default boolean isReadyToWrite(Type declared) {
        return true;
    }

    /// Whether the next value can be read without such preparation.
    ///
    /// @param declared the type of a parameter or a result
    /// @param in the reader, whose position stays the same
    /// @return false if [#read] may have to prepare
    default boolean isReadyToRead(Type declared, WireReader in) {
        return true;
    }

    /// Refuses early what [#write] would refuse, or what is certainly too large. For values that nobody has chosen to
    /// send, where a refusal is usual and must be cheap. A value that passes may still be refused, or be larger.
    ///
    /// @param value any object
    /// @param bytesMax the size from which it is too large; it also limits the work of this method
    /// @throws WireException if a type within is not catalogued, or a limit is exceeded
    default void check(Object value, int bytesMax) {}

    /// Does that preparation for a type now, for writing and for reading.
    ///
    /// @param declared the type of a parameter or a result
    default void prepare(Type declared) {}
}
