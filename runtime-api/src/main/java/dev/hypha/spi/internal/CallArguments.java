package dev.hypha.spi.internal;

import dev.hypha.Call;
import dev.hypha.DataFile;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the arguments of a call, for what tells a user which input it has.
public final class CallArguments {
    private static final ClassValue<List<Field>> PARAMETERS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> arguments) {
            return Stream.of(arguments.getDeclaredFields())
                    .filter(each ->
                            arguments.isRecord() && !Modifier.isStatic(each.getModifiers()) && each.trySetAccessible())
                    .toList();
        }
    };

    private CallArguments() {}

    /// Those that are not null, by the names of their parameters and in their order.
    public static Map<String, Object> of(Call<?> call) {
        Map<String, Object> arguments = new LinkedHashMap<>();
        for (Field each : PARAMETERS.get(call.arguments().getClass())) {
            try {
                @Nullable Object value = each.get(call.arguments());
                if (value != null) {
                    arguments.put(each.getName(), value);
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("it was made accessible", e);
            }
        }
        return arguments;
    }

    /// The path of a file as a user would type it, which is relative if it lies in the working folder.
    public static String pathOf(DataFile file) {
        Path here = Path.of("").toAbsolutePath();
        return DataFiles.contentOf(file) instanceof LocalFile
                        && file.path().startsWith(here)
                        && !file.path().equals(here)
                ? here.relativize(file.path()).toString()
                : file.toString();
    }
}
