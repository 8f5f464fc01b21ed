package dev.hypha.cli.internal.sql;

import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.sql.Sql;
import dev.hypha.sql.SqlException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jline.reader.Candidate;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/// Reads queries from a terminal, with a history and completion of names. Ctrl-C cancels a query.
final class Shell {
    private static final Pattern END = Pattern.compile("(?i)\\s*(exit|quit|\\\\q|\\.exit|\\.quit)\\s*;?\\s*");
    private static final Pattern HELP = Pattern.compile("(?i)\\s*(help|\\?|\\.help)\\s*;?\\s*");
    private static final String GREETING =
            "End a query with ';'. 'show tables;' lists the tables, and 'describe tasks;' the columns of one.\n"
                    + "Tab completes names, Ctrl-C cancels a query, and Ctrl-D ends.";
    private static final List<String> KEYWORDS = List.of(
            "select",
            "from",
            "where",
            "group",
            "having",
            "order",
            "limit",
            "join",
            "distinct",
            "count",
            "describe",
            "show");

    private final Sql sql;
    private final QueryPrinter printer;
    private final Surroundings surroundings;
    private final Set<String> tables = new TreeSet<>();
    private final Map<String, List<String>> columns = new HashMap<>();

    private record Name(String name) {}

    Shell(Sql sql, QueryPrinter printer, Surroundings surroundings) {
        this.sql = sql.within(Duration.ofSeconds(5));
        this.printer = printer;
        this.surroundings = surroundings;
    }

    void run() {
        try (Terminal terminal =
                TerminalBuilder.builder().system(true).dumb(true).build()) {
            Thread queries = Thread.currentThread();
            terminal.handle(Terminal.Signal.INT, _ -> queries.interrupt());
            LineReader lines = readerOf(terminal);
            terminal.writer().println(GREETING);
            while (runNext(lines)) {
                Thread.interrupted(); // a Ctrl-C that came just after the query
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LineReader readerOf(Terminal terminal) {
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .terminal(terminal)
                .parser(new QueryParser())
                .completer((_, line, candidates) ->
                        names(line.line()).forEach(name -> candidates.add(new Candidate(name))))
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true) // it would change != and backslashes
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "...> ");
        historyFile().ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
        return builder.build();
    }

    /// Only its user may read it, because queries can contain private values.
    private Optional<Path> historyFile() {
        Path file = Path.of(
                surroundings.environment().getOrDefault("HOME", System.getProperty("user.home")), ".hypha_sql_history");
        try {
            return Optional.of(
                    Files.exists(file)
                            ? file
                            : Files.createFile(
                                    file,
                                    PosixFilePermissions.asFileAttribute(
                                            PosixFilePermissions.fromString("rw-------"))));
        } catch (IOException | UnsupportedOperationException e) { // the history then ends with the shell
            return Optional.empty();
        }
    }

    /// @return false if the user has ended the shell
    private boolean runNext(LineReader lines) {
        try {
            String text = lines.readLine("sql> ");
            if (END.matcher(text).matches()) {
                return false;
            } else if (HELP.matcher(text).matches()) {
                lines.printAbove(GREETING);
                return true;
            }
            for (String each : Statements.split(text).all()) {
                int unusedCode = printer.run(each, List.of());
            }
        } catch (InterruptedException e) {
            lines.printAbove("cancelled");
        } catch (UserInterruptException e) {
            // Ctrl-C drops what was typed.
        } catch (EndOfFileException e) {
            return false;
        }
        return true;
    }

    /// The keywords, all tables, and the columns of the tables that this line or an earlier one names.
    private Set<String> names(String line) {
        Set<String> names = new TreeSet<>(KEYWORDS);
        try {
            if (tables.isEmpty()) {
                tables.addAll(ask("select name from tables"));
            }
            names.addAll(tables);
            for (String word : line.toLowerCase(Locale.ROOT).split("[^\\p{L}0-9_]+", -1)) {
                if (tables.contains(word) && !columns.containsKey(word)) {
                    columns.put(word, ask("select name from columns where table_name = ?", word));
                }
            }
        } catch (SqlException | InterruptedException e) {
            // The query itself will say what is wrong.
        }
        columns.values().forEach(names::addAll);
        return names;
    }

    private List<String> ask(String query, Object... parameters) throws InterruptedException {
        return sql.query(query, parameters).as(Name.class).stream()
                .map(Name::name)
                .toList();
    }

    /// Asks for more lines until a semicolon, and divides words where SQL does.
    private static final class QueryParser extends DefaultParser {
        QueryParser() {
            setEscapeChars((char[]) null);
        }

        @Override
        public ParsedLine parse(String line, int cursor, Parser.ParseContext context) {
            if (context == Parser.ParseContext.ACCEPT_LINE
                    && Statements.split(line).rest().isPresent()
                    && !END.matcher(line).matches()
                    && !HELP.matcher(line).matches()) {
                throw new EOFError(-1, -1, "the query has no semicolon");
            }
            return super.parse(line, cursor, context);
        }

        @Override
        public boolean isDelimiterChar(CharSequence line, int at) {
            return !Character.isLetterOrDigit(line.charAt(at)) && line.charAt(at) != '_';
        }
    }
}
