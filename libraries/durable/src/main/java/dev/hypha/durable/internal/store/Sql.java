package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CheckedBytes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Runs statements on one connection. Their texts are the same for both databases, with these abbreviations:
///
/// | text | meaning |
/// |---|---|
/// | `$calls` | the table `hypha_durable_calls` |
/// | `{clock}`, `{now}` | the database's time in milliseconds, without and with the offset of tests |
/// | `{in}` | is an element of the parameter, a `long[]` or a `String[]` |
/// | `{texts}` | a table `given` whose column `value` has the elements of the parameter |
/// | `{among}` ... `{end}` | is a result of the query between them, which runs once |
/// | `{lock}`, `{skip}` | locks the selected rows; the second leaves out those that are locked |
/// | `{share}` | keeps others from `{lock}` on the selected rows, but not from `{share}` |
/// | `{run}` | a row of `queue` is running with the number and the token of the two parameters |
/// | `{parked}` | a row of `queue` is [parked][Parking], and not due |
final class Sql {
    private final Connection connection;
    private final Statements statements;
    private final Dialect dialect;
    private final boolean repeatsPrelude;
    private String prelude;

    /// Reads the current row.
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    /// @param prelude statements that are sent together with the first one, each ending in a semicolon
    /// @param repeatsPrelude whether they are sent with every statement, because each is a transaction of its own
    Sql(Connection connection, Dialect dialect, String prelude, boolean repeatsPrelude) {
        this(connection, new Statements(connection, 0), dialect, prelude, repeatsPrelude);
    }

    /// @param statements those of the connection
    Sql(Connection connection, Statements statements, Dialect dialect) {
        this(connection, statements, dialect, "", false);
    }

    private Sql(Connection connection, Statements statements, Dialect dialect, String prelude, boolean repeatsPrelude) {
        this.connection = connection;
        this.statements = statements;
        this.dialect = dialect;
        this.prelude = prelude;
        this.repeatsPrelude = repeatsPrelude;
    }

    Sql(Connection connection, Dialect dialect) {
        this(connection, dialect, "", false);
    }

    Dialect dialect() {
        return dialect;
    }

    /// Returns the number of changed rows.
    int update(String text, Object... parameters) throws SQLException {
        return statements.use(prelude + dialect.expand(text), statement -> {
            execute(statement, parameters);
            int changed = statement.getUpdateCount();
            try (ResultSet _ = statement.getResultSet()) {
                return changed;
            }
        });
    }

    <T> List<T> query(String text, Row<T> reader, Object... parameters) throws SQLException {
        return statements.use(prelude + dialect.expand(text), statement -> {
            execute(statement, parameters);
            List<T> found = new ArrayList<>();
            try (ResultSet rows = statement.getResultSet()) {
                while (rows.next()) {
                    found.add(reader.read(rows));
                }
            }
            return found;
        });
    }

    <T> Optional<T> first(String text, Row<T> reader, Object... parameters) throws SQLException {
        List<T> found = query(text, reader, parameters);
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }

    long[] longs(String text, Object... parameters) throws SQLException {
        return array(query(text, row -> row.getLong(1), parameters));
    }

    List<String> texts(String text, Object... parameters) throws SQLException {
        return query(text, row -> row.getString(1), parameters);
    }

    boolean exists(String text, Object... parameters) throws SQLException {
        return !query(text, _ -> true, parameters).isEmpty();
    }

    long now() throws SQLException {
        return longs("SELECT {now}")[0];
    }

    /// Runs a statement once for each list of parameters. Not the first statement of a transaction with a prelude.
    int[] batch(String text, List<Object[]> each) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(dialect.expand(text))) {
            for (Object[] parameters : each) {
                bind(statement, parameters);
                statement.addBatch();
            }
            return statement.executeBatch();
        }
    }

    private void execute(PreparedStatement statement, Object[] parameters) throws SQLException {
        bind(statement, parameters);
        statement.execute();
        for (int at = prelude.indexOf(';'); at >= 0; at = prelude.indexOf(';', at + 1)) {
            statement.getMoreResults();
        }
        if (!repeatsPrelude) {
            prelude = "";
        }
    }

    /// An absent value keeps its type, so that PostgreSQL can use the same plan.
    private void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int at = 1; at <= parameters.length; at++) {
            switch (parameters[at - 1]) {
                case String text -> statement.setString(at, text);
                case RowKind kind -> statement.setString(at, kind.text());
                case Long number -> statement.setLong(at, number);
                case Integer number -> statement.setInt(at, number);
                case Boolean flag -> statement.setInt(at, flag ? 1 : 0);
                case CheckedBytes bytes -> statement.setBytes(at, bytes.toStore());
                case OptionalLong number when number.isPresent() -> statement.setLong(at, number.getAsLong());
                case OptionalLong _ -> statement.setNull(at, Types.BIGINT);
                case Optional<?> text -> statement.setString(at, (String) text.orElse(null));
                case Object array -> statement.setObject(at, dialect.array(array));
            }
        }
    }

    static long[] array(Collection<Long> numbers) {
        return numbers.stream().mapToLong(Long::longValue).toArray();
    }

    static Optional<String> optional(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getString(column));
    }

    static OptionalLong optionalLong(ResultSet row, String column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /// Returns an empty text for a value that is missing.
    static String text(ResultSet row, String column) throws SQLException {
        return optional(row, column).orElse("");
    }
}
