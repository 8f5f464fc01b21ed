package seeds;

import static java.util.stream.Collectors.joining;

import dev.hypha.compatibility.TableInput;
import dev.hypha.sql.FileTable;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlResult;
import dev.hypha.sql.SqlValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives the columns of a query, and its rows in sorted order. Notes are no part of a result.
final class Tables {
    private static final Sql ENGINE = Sql.startEngine().local().within(Duration.ofMinutes(2));

    public record Sale(String id, long n, Optional<String> coupon) {}

    static String run(TableInput input, String place, String moreOptions) throws InterruptedException {
        TableInput.Query query = input.query();
        String options = (query.options() + " "
                        + moreOptions.replace("DRAWN", input.separator().orElse("")))
                .strip();
        Sql sql = ENGINE;
        for (String name : query.tables()) {
            FileTable table = input.isInBucket()
                    ? FileTable.inBucket(name, place + "/" + name)
                    : FileTable.of(name, Path.of(place, name));
            sql = sql.with(table.withColumns(query.declared()).withOptions(options));
        }
        SqlResult result = sql.query(query.text());
        result.report().notes().forEach(System.out::println);
        boolean addsUp = query.text().matches(".*(sum|avg)\\(.*");
        Stream<String> rows = query.asRecords()
                ? result.as(Sale.class).stream().map(Sale::toString)
                : result.rows().stream()
                        .map(row -> row.stream().map(each -> text(each, addsUp)).collect(joining(", ")));
        return result.columns().stream()
                        .map(each -> each.name() + " " + each.type())
                        .collect(joining(", ")) + "\n" + rows.sorted().collect(joining("\n"));
    }

    /// The last digits of a sum of doubles depend on the order of rows.
    private static String text(Object value, boolean isSum) {
        return switch (value) {
            case null -> "NULL";
            case String text -> "'" + text + "'";
            case Double number when isSum -> String.format(Locale.ROOT, "%.9g", number);
            default -> SqlValues.text(value);
        };
    }
}
