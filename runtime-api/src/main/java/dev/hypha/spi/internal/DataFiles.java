package dev.hypha.spi.internal;

import dev.hypha.DataFile;
import dev.hypha.spi.FileContent;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.WireException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Lets Hypha look into a [DataFile], and decides how codecs write one. Only a codec finds the files deep within a
/// value, so whoever needs them encodes the value with a [Form] of its own.
public final class DataFiles {
    /// How a file is written as a text.
    public interface Form {
        String write(DataFile file);

        DataFile read(String text);
    }

    /// For a process on the same machine, which this one trusts.
    public static final Form PATHS = new Form() {
        @Override
        public String write(DataFile file) {
            return file.path().toString();
        }

        @Override
        public DataFile read(String text) {
            return DataFile.of(Path.of(text));
        }
    };

    private static final ScopedValue<Form> FORM = ScopedValue.newInstance();

    // The public class shows neither.
    private static final MethodHandle CONSTRUCTOR;
    private static final VarHandle CONTENT;

    static {
        try {
            MethodHandles.Lookup within = MethodHandles.privateLookupIn(DataFile.class, MethodHandles.lookup());
            CONSTRUCTOR = within.findConstructor(DataFile.class, MethodType.methodType(void.class, FileContent.class));
            CONTENT = within.findVarHandle(DataFile.class, "content", FileContent.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("DataFile is of another release", e);
        }
    }

    private DataFiles() {}

    public static DataFile of(FileContent content) {
        try {
            return (DataFile) CONSTRUCTOR.invokeExact(content);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("its constructor only sets a field", e);
        }
    }

    public static FileContent contentOf(DataFile file) {
        return (FileContent) CONTENT.get(file);
    }

    /// Returns it as a file of this machine or of a bucket.
    ///
    /// @throws IllegalStateException if it is on its way
    public static PlacedFile placedOf(DataFile file) {
        return PlacedFile.of(contentOf(file));
    }

    /// Encodes or decodes with another form than that between nodes.
    public static <T extends @Nullable Object> T with(Form form, Supplier<T> coding) {
        return ScopedValue.where(FORM, form).<T, RuntimeException>call(coding::get);
    }

    /// Copies a value with other files in it. What the replacing throws passes as it is.
    ///
    /// @param copying writes the value, and reads it again
    public static <T extends @Nullable Object> T replace(UnaryOperator<DataFile> replacing, Supplier<T> copying) {
        Replacements replacements = new Replacements(replacing);
        try {
            return with(replacements, copying);
        } catch (RuntimeException e) {
            throw Objects.requireNonNullElse(replacements.thrown, e);
        }
    }

    private static final class Replacements implements Form {
        private final UnaryOperator<DataFile> replacing;
        private final List<DataFile> made = new ArrayList<>();

        /// The codec wraps it.
        @Nullable
        RuntimeException thrown;

        Replacements(UnaryOperator<DataFile> replacing) {
            this.replacing = replacing;
        }

        @Override
        public String write(DataFile file) {
            try {
                made.add(replacing.apply(file));
            } catch (RuntimeException e) {
                thrown = e;
                throw e;
            }
            return Integer.toString(made.size() - 1);
        }

        @Override
        public DataFile read(String text) {
            return made.get(Integer.parseInt(text));
        }
    }

    /// For codecs.
    ///
    /// @throws WireException if nothing would carry the content of the file
    public static String write(DataFile file) {
        if (FORM.isBound()) {
            return FORM.get().write(file);
        } else if (contentOf(file) instanceof FileReference reference) {
            return reference.text();
        }
        throw new WireException(
                SharedValues.STORING.isBound()
                        ? refusalOfLasting("a durable call")
                        : "HYP-FILE-004 the DataFile " + file.name() + " travels only as an argument or a result whose"
                                + " type shows it; declare it there, and not as an Object, in a checkpoint or in a"
                                + " channel");
    }

    /// For codecs.
    public static DataFile read(String text) {
        return FORM.isBound() ? FORM.get().read(text) : of(FileReference.parse(text));
    }

    /// Explains why a call that outlasts its caller has no files.
    ///
    /// @param what such as "a durable call"
    public static String refusalOfLasting(String what) {
        return "HYP-FILE-004 " + what + " cannot take or return a DataFile, which needs its caller; pass the name of"
                + " the file on a shared disk or in a bucket, or spawn the call and join it";
    }
}
