package dev.hypha.durable.internal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a retry, `continueAsNew` and `delete` leave of a row of each kind.
class RowKindTest {
    private static final long SEQ = 1;
    private static final String OF_STORE = "asker, pause, stopping, successor, undoing";
    private static final Path SOURCES = Path.of("src/main/java");

    private Database database;

    @BeforeEach
    void storeRowOfEachKind(@TempDir Path folder) {
        database = Database.sqlite(folder.resolve("calls.db"));
        var _ = Schema.prepare(database);
        var _ = database.transaction(sql -> {
            sql.update("""
                    INSERT INTO $calls (seq, id, function_id, function_name, unit, priority, placement, options, arguments,
                        callers, trace, origin, submitted, due)
                    VALUES (1, 'id', 1, 'shop.order', '', 0, '', '{}', x'', '[]', '', '', 0, 0)
                    """);
            for (RowKind each : RowKind.values()) {
                insert(sql, each, "topic/unread", "open");
            }
            return true;
        });
    }

    private static void insert(Sql sql, RowKind kind, String name, String state) throws SQLException {
        sql.update(
                "INSERT INTO $waits (seq, kind, name, expires, value, state) VALUES (?, ?, ?, 1, ?, ?)",
                kind.lifetime() == RowKind.Lifetime.STORE ? 0 : SEQ,
                kind,
                name,
                kind == RowKind.REPLY ? Optional.empty() : "1",
                state);
    }

    @AfterEach
    void close() {
        database.close();
    }

    private Set<String> kinds(String condition) {
        List<String> all = database.read(sql -> sql.texts("SELECT kind FROM $waits WHERE " + condition));
        return new TreeSet<>(all);
    }

    private void continueAsNew() {
        var _ = database.transaction(sql -> {
            Continuations.begin(
                    sql, SEQ, new EncodedCall(new CallKind(1, "shop.order", 0, "", ""), "{}", CheckedBytes.MISSING));
            return true;
        });
    }

    @Test
    void aRetryDeletesWhatHoldsForOneAttempt() {
        Set<String> gone = kinds("TRUE");
        var _ = database.transaction(sql -> {
            Answers.beginAttempt(sql, SEQ);
            return true;
        });

        gone.removeAll(kinds("TRUE"));
        assertEquals(Set.of("blocked", "deadline", "escaped", "provisional"), gone);
    }

    @Test
    void aNewHistoryKeepsWhatBelongsToTheCallAndWhatIsUnread() {
        continueAsNew();

        assertEquals(
                "carried, carried place, continued, final, keys, message, message sent, published, reply, signal,"
                        + " signal came, signal sender, signal sent, submitter, watcher",
                String.join(", ", kinds("seq = 1 AND name = 'topic/unread'")));
        assertEquals(OF_STORE, String.join(", ", kinds("seq = 0")));
    }

    @Test
    void aNewHistoryKeepsNothingThatIsReadAndNoKindOfALaterRelease() {
        var _ = database.transaction(sql -> {
            for (RowKind each : RowKind.values()) {
                if (each.lifetime() == RowKind.Lifetime.UNREAD) {
                    insert(sql, each, "topic/read", each == RowKind.MESSAGE ? "taken" : "read");
                }
            }
            return sql.update("INSERT INTO $waits (seq, kind, name) VALUES (1, 'later', 'topic/read')");
        });

        continueAsNew();

        assertEquals(Set.of(), kinds("name = 'topic/read'"));
    }

    @Test
    void aDeletionLeavesOnlyWhatBelongsToNoCall() {
        var _ = database.transaction(sql -> {
            Orders.deleteTrees(sql, new long[] {SEQ});
            return true;
        });

        assertEquals(OF_STORE, String.join(", ", kinds("TRUE")));
    }

    /// Else a new kind could be stored without a lifetime.
    @Test
    void noStatementInsertsAKindAsALiteralOrAsksForAnUnknownOne() throws IOException {
        Pattern inserted = Pattern.compile("INTO \\$waits \\(seq, kind[^)]*\\)\\s+(VALUES \\(|SELECT )[^,]+, '[^']*'");
        Pattern compared = Pattern.compile("\\bkind (?:=|<>|IN|NOT IN) \\(?('[a-z ]+'(?:, '[a-z ]+')*)");
        Set<String> known =
                Stream.of(RowKind.values()).map(each -> "'" + each.text() + "'").collect(Collectors.toSet());
        Set<String> asked = new TreeSet<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(each);
                assertEquals(
                        List.of(),
                        inserted.matcher(source)
                                .results()
                                .map(MatchResult::group)
                                .toList(),
                        each::toString);
                compared.matcher(source)
                        .results()
                        .forEach(it -> asked.addAll(List.of(it.group(1).split(", ", -1))));
            }
        }
        assertTrue(asked.size() > 20, asked::toString);
        asked.removeAll(known);
        assertEquals(Set.of(), asked);
    }
}
