package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Collects all problems of a description, to report them together. Each problem begins with the path of the value
/// that it is about. Not thread safe.
final class Problems {
    private final List<String> all = new ArrayList<>();

    void add(String problem) {
        all.add(problem);
    }

    void check(boolean holds, String rule) {
        if (!holds) {
            all.add(rule);
        }
    }

    /// Creates an object, or records why it cannot be created.
    ///
    /// @param path the path that is added to a problem that does not begin with it
    <T> Optional<T> of(String path, Supplier<T> made) {
        try {
            return Optional.of(made.get());
        } catch (GraphException | IllegalArgumentException e) {
            String message = e instanceof GraphException coded ? withoutCode(coded) : String.valueOf(e.getMessage());
            boolean saysPath = path.isEmpty() || message.matches(Pattern.quote(path) + "[.: ].*");
            all.add(saysPath ? message : path + ": " + message);
            return Optional.empty();
        }
    }

    static String withoutCode(GraphException coded) {
        return String.valueOf(coded.getMessage()).substring(coded.kind().code().length() + 1);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /// @throws GraphException if there are any problems
    void refuse() {
        if (!all.isEmpty()) {
            throw new GraphException(Kind.SPECIFICATION, String.join("; ", all));
        }
    }
}
