package corpus;

import dev.hypha.graph.EdgeFormat;
import dev.hypha.graph.TextEdges;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Tables as edges of a graph. The first release cannot choose columns.
public final class Edges {
    public static Object tables(Path folder, Path file) throws IOException {
        return Graphs.read(new TextEdges(Optional.empty(), file, true, true, EdgeFormat.ofColumns("1", "2", "3")));
    }
}
