package dev.hypha.spi.internal;

import dev.hypha.Call;
import dev.hypha.DataFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the arguments of a call, for what tells a user which input it has.
public final class CallArguments {
    private CallArguments() {}

    /// Those that are not null, by the names of their parameters and in their order.
    public static Map<String, Object> of(Call<?> call) {
        Map<String, Object> arguments = new LinkedHashMap<>();
        if (call.arguments() instanceof Record record) {
            try {
                List<String> names = Records.names(record);
                @Nullable Object[] values = Records.values(record);
                for (int i = 0; i < values.length; i++) {
                    @Nullable Object value = values[i];
                    if (value != null) {
                        arguments.put(names.get(i), value);
                    }
                }
            } catch (IllegalAccessException e) {
                // Its module is closed, so the call has no name.
            }
        }
        return arguments;
    }

    /// The path of a file as a user would type it, which is relative if it lies in the working folder.
    public static String pathOf(DataFile file) {
        Path here = Path.of("").toAbsolutePath();
        return DataFiles.contentOf(file) instanceof PlacedFile placed
                        && placed.isOnDisk()
                        && file.path().startsWith(here)
                        && !file.path().equals(here)
                ? here.relativize(file.path()).toString()
                : file.toString();
    }
}
