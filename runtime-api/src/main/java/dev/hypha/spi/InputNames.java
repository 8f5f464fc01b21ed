package dev.hypha.spi;

import dev.hypha.Call;
import dev.hypha.DataFile;
import dev.hypha.spi.internal.CallArguments;
import java.util.Optional;

/// Names the input of a call that has no name of its own. Not for applications.
public final class InputNames {
    private InputNames() {}

    /// The first [DataFile] among the arguments.
    ///
    /// @param call any call
    /// @return its path as a user would type it, on one line
    public static Optional<String> firstFile(Call<?> call) {
        return CallArguments.of(call).values().stream()
                .filter(DataFile.class::isInstance)
                .map(file -> CallArguments.pathOf((DataFile) file).replaceAll("\\p{Cc}", " "))
                .findFirst();
    }
}
