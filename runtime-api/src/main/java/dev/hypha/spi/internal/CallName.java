package dev.hypha.spi.internal;

import dev.hypha.Call;
import dev.hypha.DataFile;
import java.io.File;
import java.nio.file.Path;
import java.time.temporal.Temporal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// What tells the user which input a call had: its name, or else those of its arguments that are numbers, dates,
/// constants of enums, or names of files. Other texts may be passwords.
public final class CallName {
    private static final int PATH_CHARS_MAX = 500;

    /// Shown without a look at the disk.
    private record Location(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private final Optional<String> given;
    private final Map<String, Object> arguments = new LinkedHashMap<>();

    /// Keeps no large argument, and does not block.
    public CallName(Call<?> call) {
        given = call.name();
        if (given.isEmpty()) {
            CallArguments.of(call).forEach((name, value) -> {
                if (value instanceof DataFile file) {
                    arguments.put(name, new Location(CallArguments.pathOf(file)));
                } else if (mayName(value)) {
                    arguments.put(name, value);
                }
            });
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
    public Optional<String> text() {
        return given.or(() -> arguments.entrySet().stream()
                .filter(each -> !(each.getValue() instanceof String text) || new File(text).exists())
                .map(each -> each.getKey() + "=" + each.getValue())
                .reduce((one, other) -> one + " " + other));
    }
}
