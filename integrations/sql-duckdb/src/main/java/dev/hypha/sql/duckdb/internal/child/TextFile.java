package dev.hypha.sql.duckdb.internal.child;

import dev.hypha.sql.SqlException;
import dev.hypha.text.TextInput;
import dev.hypha.text.TextOptions;
import dev.hypha.text.internal.Ambiguities;
import dev.hypha.text.internal.JoinedRows;
import dev.hypha.text.internal.MissingValues;
import dev.hypha.text.internal.PathPartitions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One text file while it is read: its columns, and what is left out. Not thread safe.
final class TextFile {
    static final int COLUMNS_MAX = 2_000;
    private static final Pattern PARTITION = Pattern.compile("([\\p{L}_][^=]*)=(.*)");

    final Path path;
    final TextOptions options;
    final Ambiguities ambiguities;

    /// Types by name, in their order.
    final Map<String, String> declared;

    final List<Field> fields = new ArrayList<>();
    final List<String> notes = new ArrayList<>();
    private final Set<String> givenOptions;
    private final List<String> losses = new ArrayList<>();
    private final List<String> choices = new ArrayList<>();
    private final LongSummaryStatistics repeatedHeaders = new LongSummaryStatistics();
    private long skippedLines;
    private boolean hasJoinedRows;
    private String firstSkipped = "";

    /// @param type the declared one, or empty
    record Field(String key, String name, String type, TypeGuess guess) {}

    TextFile(Path path, Map<String, String> options, Map<String, String> declared) {
        this.path = path;
        this.options = TextOptions.of(options);
        this.ambiguities = Ambiguities.of(options);
        this.declared = declared;
        this.givenOptions = options.keySet();
    }

    boolean hasOption(String name) {
        return givenOptions.contains(name);
    }

    boolean isJson() throws IOException {
        return TextInput.isJson(path, options.format())
                || path.toString().matches("(?is).*\\.(json|jsonl|ndjson)(\\.\\w{2,3})?");
    }

    String nameOf(String written) {
        return options.renamed().getOrDefault(written.strip(), written).strip();
    }

    /// The declared type of a column, or empty.
    String typeOf(String name) {
        return declared.entrySet().stream()
                .filter(each -> each.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse("");
    }

    Field add(String key, String name) {
        String type = typeOf(name);
        fields.add(new Field(key, name, type, new TypeGuess(type)));
        return fields.getLast();
    }

    boolean has(String name) {
        return fields.stream().anyMatch(each -> each.name.equalsIgnoreCase(name));
    }

    /// Returns a cell as DuckDB is to read it, or null for no value.
    @Nullable
    String valueOf(Field field, String cell, boolean isQuoted) {
        boolean isTyped = !field.type.isEmpty() && !field.type.equals("VARCHAR") && !field.type.equals("JSON");
        if (((!isQuoted || isTyped) && options.nulls().contains(cell))
                || (isTyped && MissingValues.isWord(cell) && !(field.type.equals("DOUBLE") && cell.equals("NaN")))) {
            return null;
        }
        return options.timePattern().isPresent() && (field.type.equals("DATE") || field.type.startsWith("TIMESTAMP"))
                ? inIso(cell, options.timePattern().get())
                : cell;
    }

    private static String inIso(String cell, DateTimeFormatter pattern) {
        try {
            return switch (pattern.parseBest(cell, ZonedDateTime::from, LocalDateTime::from, LocalDate::from)) {
                case ZonedDateTime zoned -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(zoned);
                case LocalDateTime local -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local);
                case TemporalAccessor date ->
                    pattern.parse(cell).isSupported(ChronoField.HOUR_OF_AMPM)
                            ? cell
                            : date.toString(); // hh without AM or PM is no time
            };
        } catch (DateTimeException e) {
            return cell;
        }
    }

    /// Leaves out a row that cannot be read, if the user allows it.
    void skip(long lines, String why) {
        if (!options.skipsBroken()) {
            throw SqlException.Kind.FILE.because(why + ". The option broken=skip leaves such lines out");
        }
        firstSkipped = skippedLines == 0 ? why : firstSkipped;
        skippedLines += lines;
    }

    /// Counts a line that equals the header, and returns whether it is left out.
    boolean skipsRepeatedHeader(long line) {
        repeatedHeaders.accept(line);
        return !ambiguities.keepsRepeatedHeaders();
    }

    void noteJoinedRows(long line) {
        if (!hasJoinedRows && !hasOption("quotes")) {
            choices.add("line " + line + " of " + path + " " + JoinedRows.PROBLEM
                    + "; the option quotes=none reads them as rows, and quotes=doubled hides this note");
        }
        hasJoinedRows = true;
    }

    void skipUnfinished(long line) {
        losses.add("line " + line + " of " + path + " is left out, because it is the last one and unfinished");
    }

    /// Returns what was found, when all rows are read.
    FileContent content(char separator, Optional<Character> decimal, long rowBytes, int width, String csvOptions) {
        if (skippedLines > 0) {
            losses.add(skippedLines + (skippedLines == 1 ? " line" : " lines") + " of " + path
                    + " left out; the first: " + firstSkipped);
        }
        long repeated = repeatedHeaders.getCount();
        if (repeated > 0 && ambiguities.headerIsRow().isEmpty()) {
            choices.add("line " + repeatedHeaders.getMin() + " of " + path + " equals the header, and is left out"
                    + (repeated > 1 ? ", like " + (repeated - 1) + " more" : "")
                    + "; the option repeated-header=read keeps such rows, and repeated-header=skip hides this note");
        }
        Optional<Character> ofOthers = fields.stream()
                .flatMap(each -> each.guess.provenSign().stream())
                .findFirst();
        addPathColumns();
        List<FileColumn> columns = new ArrayList<>();
        for (Field each : fields) {
            boolean isOfPath = each.key.startsWith(FileColumn.CONSTANT);
            columns.add(each.guess.describe(
                    path,
                    each,
                    new ColumnFacts.Signs(
                            each.guess.numbers(),
                            separator,
                            decimal,
                            ofOthers,
                            ambiguities.signIsByFile() || isOfPath,
                            ambiguities.plusIsSign())));
        }
        return new FileContent(columns, losses, notes, rowBytes, width, csvOptions, choices);
    }

    private void addPathColumns() {
        for (int at = path.getNameCount() - 2; at >= 0 && options.hasPathColumns(); at--) {
            Matcher folder = PARTITION.matcher(path.getName(at).toString());
            if (folder.matches() && !has(folder.group(1))) {
                String value = PathPartitions.value(folder.group(2));
                add(FileColumn.CONSTANT + value, folder.group(1)).guess.addField(value, 1);
            }
        }
    }
}
