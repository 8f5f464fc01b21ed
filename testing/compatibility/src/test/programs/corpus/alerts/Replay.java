package corpus;

import dev.hypha.compatibility.CorpusRunner;
import java.nio.file.Path;

/// The times and values that `hypha alerts replay` reads.
public final class Replay {
    public static Object tables(Path folder, Path file) throws ReflectiveOperationException {
        return CorpusRunner.hypha("alerts", "replay", file.toString(), "-o", "csv")
                .replaceAll("(?m)^([^,]*,[^,]*),.*", "$1");
    }
}
