package dev.hypha.cli.internal.run.report;

import dev.hypha.Call;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What tells the user which input a call had: its name, or else those of its arguments that are numbers, dates,
/// constants of enums, or names of files. Other texts may be passwords.
final class CallName {
    private static final int PATH_CHARS_MAX = 500;

    private static final ClassValue<List<Field>> PARAMETERS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> arguments) {
            return Stream.of(arguments.getDeclaredFields())
                    .filter(each ->
                            arguments.isRecord() && !Modifier.isStatic(each.getModifiers()) && each.trySetAccessible())
                    .toList();
        }
    };

    private final Optional<String> given;
    private final Map<String, Object> arguments = new LinkedHashMap<>();

    /// Keeps no large argument, and does not block.
    CallName(Call<?> call) {
        given = call.name();
        if (given.isEmpty()) {
            for (Field each : PARAMETERS.get(call.arguments().getClass())) {
                try {
                    @Nullable Object value = each.get(call.arguments());
                    if (value != null && mayName(value)) {
                        arguments.put(each.getName(), value);
                    }
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("it was made accessible", e);
                }
            }
        }
    }

    private static boolean mayName(Object value) {
        return switch (value) {
            case String text -> !text.isEmpty() && text.length() <= PATH_CHARS_MAX;
            case Integer _, Long _, Double _, Temporal _, Enum<?> _, Path _, File _ -> true;
            default -> false;
        };
    }

    /// Such as `file=photos/a.jpg width=200`. It asks the file system.
    Optional<String> text() {
        return given.or(() -> arguments.entrySet().stream()
                .filter(each -> !(each.getValue() instanceof String text) || new File(text).exists())
                .map(each -> each.getKey() + "=" + each.getValue())
                .reduce((one, other) -> one + " " + other));
    }
}
