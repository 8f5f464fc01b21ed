package dev.hypha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.internal.generators.RandomQueries;
import dev.hypha.testkit.internal.generators.RandomText;
import dev.hypha.testkit.internal.generators.UntidyTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// A query, and the tables that it reads. Each table is the folder of its name.
///
/// @param ownTraits those that only its generator knows
/// @param content the text of its rows, or else a description of its files
public record TableInput(Query query, boolean isInBucket, Set<Trait> ownTraits, String content, Contents contents)
        implements SeedInput {
    private static final Map<String, String> SEPARATORS =
            Map.of("\t", "tab", ",", "comma", ";", "semicolon", "|", "bar");

    /// What is asked, and how the tables are read.
    ///
    /// @param declared the types of some columns
    /// @param asRecords whether the rows are read into records with the fields `id`, `n` and perhaps `coupon`
    public record Query(String text, List<String> tables, String declared, String options, boolean asRecords) {
        static Query of(String text, String declared, String options) {
            return new Query(text, List.of("t"), declared, options, false);
        }
    }

    /// Makes the files, which only one of the JVMs needs.
    public interface Contents {
        Map<String, byte[]> make() throws IOException;
    }

    /// An [UntidyTable] in up to four files.
    static TableInput untidy(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        UntidyTable table = UntidyTable.of(random);
        boolean isSplit = random.nextInt(3) > 0;
        return new TableInput(
                Query.of("select id, a, b, c from t", table.declared(), table.options()),
                random.nextBoolean(),
                isSplit ? Set.of(Trait.SEVERAL_TEXT_FILES) : Set.of(),
                new String(table.whole(), UTF_8),
                () -> {
                    Map<String, byte[]> files = new TreeMap<>();
                    for (byte[] file : isSplit ? table.files(new SplittableRandom(-seed)) : List.of(table.whole())) {
                        files.put("t/part-" + files.size(), file);
                    }
                    return files;
                });
    }

    /// A [RandomText] in one file.
    static TableInput damaged(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        RandomText text = RandomText.of(random, random.nextInt(8) == 0 ? 300 : random.nextInt(1, 9));
        return new TableInput(
                Query.of("select * from t", text.declared(), text.options()),
                false,
                Set.of(),
                text.content(),
                () -> Map.of("t/rows", text.content().getBytes(UTF_8)));
    }

    /// One of the [RandomQueries], over Parquet files with the partition `k`.
    static TableInput randomQuery(long seed) {
        return new TableInput(
                new Query(new RandomQueries(seed).next(), List.of("a", "b"), "", "", false),
                seed % 2 == 0,
                Set.of(),
                "the tables of RandomQueries",
                QueriedTables::files);
    }

    /// The rows of a query as a Parquet file.
    static byte[] parquet(String select) throws IOException {
        Path file = Files.createTempFile("rows", ".parquet");
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("COPY (" + select + ") TO '" + file + "'");
            return Files.readAllBytes(file);
        } catch (SQLException e) {
            throw new IOException(select, e);
        } finally {
            Files.delete(file);
        }
    }

    /// The separator of a table in CSV, as the option names it.
    public Optional<String> separator() {
        String top = content.lines().findFirst().orElse("");
        return SEPARATORS.keySet().stream()
                .filter(each -> !top.contains("\":") && top.split(Pattern.quote(each), -1).length > 4)
                .min(Comparator.naturalOrder())
                .map(SEPARATORS::get);
    }

    @Override
    public Set<Trait> traits() {
        Set<Trait> all = new TreeSet<>(ownTraits);
        if (separator().isPresent()
                && SEPARATORS.keySet().stream().filter(content::contains).count() > 1) {
            all.add(Trait.OTHER_SEPARATOR_IN_CELL);
        }
        if (separator().isPresent() && content.contains("\t\t")) {
            all.add(Trait.EMPTY_CELL_BETWEEN_TABS);
        }
        if (!query.declared.isEmpty()) {
            all.add(Trait.DECLARED_TYPE);
        }
        return all;
    }

    @Override
    public int firstRelease() {
        return query.options.contains("plus=") ? 5 : 1;
    }

    @Override
    public Map<String, byte[]> files() throws IOException {
        return contents.make();
    }

    @Override
    public String toString() {
        return query + (isInBucket ? " in a bucket:\n" : " in a folder:\n") + content;
    }

    /// The files of all random queries.
    private static final class QueriedTables {
        private static final Map<String, byte[]> FILES = new TreeMap<>();

        static synchronized Map<String, byte[]> files() throws IOException {
            if (FILES.isEmpty()) {
                for (String k : List.of("1", "2", "3", "4", "5", "6", "NULL")) {
                    for (String table : List.of("a", "b")) {
                        FILES.put(
                                table + "/k=" + k + "/rows.parquet",
                                parquet("SELECT * EXCLUDE (k) FROM ("
                                        + RandomQueries.table(table, table.equals("a") ? 300 : 80)
                                        + ") WHERE k IS NOT DISTINCT FROM " + k));
                    }
                }
            }
            return FILES;
        }
    }
}
