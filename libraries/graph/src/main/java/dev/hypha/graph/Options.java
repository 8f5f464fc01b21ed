package dev.hypha.graph;

import dev.hypha.graph.GraphException.Kind;
import dev.hypha.graph.internal.Warnings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Named values of a section of a job's description. Errors name the key with its whole path. If a value is missing
/// or of the wrong kind, a harmless default is returned, and the error is reported when all values have been read.
public final class Options {
    private final String path;
    private final Map<String, String> values;
    private final VertexIds ids;
    private final Problems problems = new Problems();

    // How the values were read, which tells whether a provider knows of text ids.
    private final Set<String> requiredNumbers = new TreeSet<>();
    private boolean hasAskedForVertices;

    Options(String path, Map<String, String> values) {
        this(path, values, VertexIds.NUMBERS);
    }

    Options(String path, Map<String, String> values, VertexIds ids) {
        this.ids = ids;
        this.path = path;
        this.values = values;
    }

    /// Creates an object from the values.
    ///
    /// @throws GraphException with all errors
    <T> T make(Function<Options, T> maker) {
        Optional<T> made = Optional.empty();
        try {
            made = Optional.of(maker.apply(this));
        } catch (GraphException | IllegalArgumentException e) {
            // The harmless defaults may be invalid together. Then the missing values are the reason, and
            // reported instead.
            if (problems.isEmpty()) {
                problems.of(path, () -> {
                    throw e;
                });
            }
        }
        problems.refuse();
        return made.orElseThrow();
    }

    /// Warns if a provider may have taken a text id for the number of a vertex. Call this after [#make].
    Optional<String> warningOnIds() {
        if (ids.equals(VertexIds.NUMBERS) || hasAskedForVertices || requiredNumbers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Warnings.OTHER_WORK + " the ids are texts, and the algorithm's provider reads "
                + requiredNumbers + " by Options.number; if that is an id, the job uses another vertex than the one of"
                + " that name. Read an id by Options.vertex, and another number by Options.number with a default");
    }

    private void problem(String key, String what) {
        problems.add(path + "." + key + " " + what);
    }

    /// Refuses all other keys.
    ///
    /// @param known the valid keys
    /// @return this
    public Options only(Set<String> known) {
        for (String key : new TreeSet<>(values.keySet())) {
            if (!known.contains(key)) {
                problem(key, "is unknown; there are " + new TreeSet<>(known));
            }
        }
        return this;
    }

    /// Creates an error about a key.
    ///
    /// @param key the key
    /// @param what a description of the error
    /// @return the exception, to be thrown
    public GraphException wrong(String key, String what) {
        return new GraphException(Kind.SPECIFICATION, path + "." + key + " " + what);
    }

    /// A value.
    ///
    /// @param key its key
    /// @return empty if it is missing
    public Optional<String> find(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /// A required value.
    ///
    /// @param key its key
    /// @return the value
    public String text(String key) {
        Optional<String> text = find(key);
        if (text.isEmpty()) {
            problem(key, "is missing");
        }
        return text.orElse("");
    }

    /// A required whole number. For the id of a vertex, use [#vertex].
    ///
    /// @param key its key
    /// @return the number
    public long number(String key) {
        requiredNumbers.add(key);
        if (find(key).isEmpty()) {
            problem(key, "is missing");
            return 0;
        }
        return parse(key, text(key), "");
    }

    /// A required id of a vertex, in the parameters of an algorithm. It is a text if the graph's ids are.
    ///
    /// @param key the key
    /// @return the vertex's [number][VertexIds]
    public long vertex(String key) {
        hasAskedForVertices = true;
        return find(key).map(id -> numberOf(key, id)).orElseGet(() -> number(key));
    }

    /// An optional list of such ids. In a text they are separated by commas, and may be in double quotes as in CSV.
    ///
    /// @param key the key
    /// @return the numbers of the vertices; empty without the key
    public List<Long> vertices(String key) {
        hasAskedForVertices = true;
        Optional<List<String>> listed = find(key).map(ListText::split);
        if (listed.filter(List::isEmpty).isPresent()) {
            problem(key, "is a list of ids such as [1, 2], was '" + text(key) + "'");
        }
        return listed.orElse(List.of()).stream().map(id -> numberOf(key, id)).toList();
    }

    /// The ids of the graph, for an algorithm that reads them while it computes.
    ///
    /// @return ids that are valid on workers; elsewhere their numbers have no meaning
    public VertexIds vertexIds() {
        hasAskedForVertices = true;
        return ids;
    }

    private long numberOf(String key, String id) {
        if (ids.equals(VertexIds.NUMBERS)) {
            return parse(key, id, id.matches("[-+.,0-9]*") ? "" : ". " + Warnings.TEXT_IDS_REMEDY);
        }
        try {
            return ids.numberOf(id);
        } catch (GraphException e) {
            problem(key, "is wrong: " + Problems.withoutCode(e));
            return 0;
        }
    }

    /// An optional whole number.
    ///
    /// @param key its key
    /// @param otherwise the default
    /// @return the number
    public int number(String key, int otherwise) {
        Optional<String> text = find(key);
        if (text.isEmpty()) {
            return otherwise;
        }
        long number = parse(key, text.get(), "");
        if (number != (int) number) {
            problem(key, "is a number of 32 bits, was " + number);
            return otherwise;
        }
        return (int) number;
    }

    private long parse(String key, String text, String remedy) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            problem(
                    key,
                    "is a whole number, was " + (isCutByComma(text) ? commaRemedy(text) : "'" + text + "'") + remedy);
            return 0;
        }
    }

    /// An optional number.
    ///
    /// @param key its key
    /// @param otherwise the default
    /// @return the number
    public double decimal(String key, double otherwise) {
        Optional<String> text = find(key);
        try {
            return text.isEmpty() ? otherwise : Double.parseDouble(text.get());
        } catch (NumberFormatException e) {
            String was = text.orElse("");
            problem(key, "is a number, was " + (isCutByComma(was) ? commaRemedy(was) : "'" + was + "'"));
            return otherwise;
        }
    }

    private static boolean isCutByComma(String text) {
        return text.matches("[-+]?[0-9]+,[0-9]+([eE].*)?");
    }

    /// Explains how to correct a number with a comma, which may be a decimal point or a thousands separator.
    static String commaRemedy(String number) {
        return "'" + number + "', and numbers have no comma; write " + number.replace(',', '.')
                + (number.matches("[-+]?[0-9]{1,3},[0-9]{3}") ? " or " + number.replace(",", "") : "");
    }

    /// A flag, written as in YAML 1.1 or 1.2, in any letter case.
    ///
    /// @param key its key
    /// @param otherwise the default
    /// @return true for `true`, `yes` and `on`
    public boolean flag(String key, boolean otherwise) {
        String text = find(key).orElse(Boolean.toString(otherwise));
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> {
                problem(key, "is true or false, was '" + text + "'");
                yield false;
            }
        };
    }
}
