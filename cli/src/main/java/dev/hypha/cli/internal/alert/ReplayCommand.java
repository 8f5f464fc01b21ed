package dev.hypha.cli.internal.alert;

import dev.hypha.alerts.detect.Assessment;
import dev.hypha.alerts.replay.ReadOptions;
import dev.hypha.alerts.replay.Replay;
import dev.hypha.alerts.replay.ReplayException;
import dev.hypha.alerts.replay.Series;
import dev.hypha.alerts.replay.SeriesFile;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.console.spi.Finding;
import dev.hypha.spi.FileTrouble;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha alerts replay`.
@Command(
        name = "replay",
        description =
                "Runs the detector over CSV files of times and values, and prints the alerts. It needs no cluster.",
        footer = {
            "",
            "Each file of a folder and its subfolders is a series of its own. A score of 0.5 begins an alert.",
            "",
            "Exit code 1: a file cannot be read or written; 2: wrong usage."
        })
final class ReplayCommand extends Subcommand {
    private static final Pattern NOT_DATA =
            Pattern.compile("(?i)\\..*|~\\$.*|readme.*|licen[cs]e.*|.*\\.(md|svg|png|json|html|pdf)");

    private enum Format {
        TABLE,
        JSON,
        CSV
    }

    @Parameters(paramLabel = "FILE", description = "A file, or a folder of files.")
    private Path source = Path.of("");

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description =
                    "table or json for the alerts, or csv for each point: time,value,score,low,high (default: table; with --out: csv).")
    private @Nullable Format format;

    @Option(
            names = "--out",
            paramLabel = "FOLDER",
            description = "Write the output for each file to a file of the same name there.")
    private @Nullable Path folder;

    @Option(
            names = "--plot",
            paramLabel = "FILE.svg",
            description = "Draw each series with its expected range and its alerts.")
    private @Nullable Path plot;

    @Mixin
    private ReplayInput input = new ReplayInput();

    private final ReplayReport report = new ReplayReport();
    private final Map<String, Replay> plotted = new LinkedHashMap<>();

    ReplayCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        ReadOptions options;
        try {
            options = input.options();
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
        Format chosen = format != null ? format : folder != null ? Format.CSV : Format.TABLE;
        if (chosen == Format.CSV && folder == null && Files.isDirectory(source)) {
            throw wrong("-o csv for a folder needs --out FOLDER, which gets a file for each series");
        }
        try {
            return run(options, chosen) ? OK : NOT_WELL;
        } catch (IOException e) {
            err().println("hypha: HYP-ALERT-001 " + FileTrouble.of(e));
            return NOT_WELL;
        }
    }

    /// A file that cannot be read does not keep the others from being replayed.
    private boolean run(ReadOptions options, Format chosen) throws IOException {
        SortedMap<String, Path> files = files();
        if (files.isEmpty()) {
            err().println("hypha: HYP-ALERT-001 " + source + " has no files of times and values");
        }
        int read = 0;
        for (Map.Entry<String, Path> each : files.entrySet()) {
            try {
                read += replay(each.getKey(), SeriesFile.read(each.getValue(), options), chosen) ? 1 : 0;
            } catch (ReplayException e) {
                err().println("hypha: " + e.getMessage());
            }
        }
        if (read > 0 && folder != null) {
            out().println(report.summary() + "; " + Finding.text(read, "file") + " written to " + folder);
        } else if (read > 0) {
            print(report, chosen, out());
        }
        if (read > 0 && plot != null) {
            Files.writeString(withFolder(plot), Replay.plot(plotted));
        }
        return read > 0 && read == files.size();
    }

    /// The files by their names below the source.
    private SortedMap<String, Path> files() throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        if (Files.isDirectory(source)) {
            try (Stream<Path> all = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
                all.filter(it -> Files.isRegularFile(it) && isData(it))
                        .forEach(
                                it -> files.put(source.relativize(it).toString().replace(File.separatorChar, '/'), it));
            } catch (UncheckedIOException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        } else {
            files.put(String.valueOf(source.getFileName()), source);
        }
        for (Map.Entry<String, Path> each : files.entrySet()) {
            if ((folder != null && isSame(folder.resolve(each.getKey()), each.getValue()))
                    || (plot != null && isSame(plot, each.getValue()))) {
                throw wrong("the output would replace " + each.getValue() + "; write it elsewhere");
            }
        }
        return files;
    }

    private static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    /// The results of an earlier run may be inside the source.
    private boolean isData(Path file) {
        Path results = (folder == null ? source : folder).toAbsolutePath().normalize();
        boolean isResult = !source.toAbsolutePath().normalize().startsWith(results)
                && file.toAbsolutePath().normalize().startsWith(results);
        Path below = source.relativize(file);
        return !isResult
                && IntStream.range(0, below.getNameCount())
                        .noneMatch(i ->
                                NOT_DATA.matcher(below.getName(i).toString()).matches());
    }

    private boolean replay(String name, SeriesFile file, Format chosen) throws IOException {
        file.notes().forEach(note -> err().println(DisplayText.line("hypha: " + name + ": " + note)));
        if (chosen == Format.CSV && file.series().size() > 1) {
            err().println(DisplayText.line("hypha: HYP-ALERT-001 " + name + " has the series "
                    + file.series().stream().map(Series::name).toList()
                    + ", and -o csv has room for one; choose it with --series"));
            return false;
        }
        List<Replay> replays = file.series().stream().map(Replay::of).toList();
        ReplayReport own = new ReplayReport();
        for (Replay each : replays) {
            report.add(name, each);
            own.add(name, each);
            if (plot != null) {
                plotted.put(name + ": " + each.series().name(), each);
            }
            if (each.assessments().getLast().phase() == Assessment.Phase.LEARNING) {
                err().println(DisplayText.line(
                        "hypha: " + name + ": " + each.series().name() + " has too few points to be judged"));
            }
        }
        if (folder != null) {
            try (Writer written = Files.newBufferedWriter(withFolder(folder.resolve(name)))) {
                StringWriter text = new StringWriter();
                print(own, chosen, new PrintWriter(text));
                written.write(text.toString());
                if (chosen == Format.CSV) {
                    replays.getFirst().writeCsv(written);
                }
            }
        } else if (chosen == Format.CSV) {
            replays.getFirst().writeCsv(out());
            out().flush();
        }
        return true;
    }

    private static void print(ReplayReport alerts, Format chosen, PrintWriter to) {
        if (chosen == Format.JSON) {
            alerts.printJson(to);
        } else if (chosen == Format.TABLE) {
            alerts.printTable(to);
        }
    }

    private static Path withFolder(Path file) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return file;
    }
}
