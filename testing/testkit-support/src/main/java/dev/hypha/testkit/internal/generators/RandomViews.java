package dev.hypha.testkit.internal.generators;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/// Random views of pages, and the files from which a stream reads them.
public final class RandomViews {
    private static final Instant START = Instant.parse("2026-03-01T20:00:00Z");
    private static final List<String> PAGES = List.of("/a", "/b", "", "}{", "ü \"}{\\");

    /// An event, with the fields that its row has.
    public record View(String page, long user, Instant at) {}

    /// How views are written.
    public enum Format {
        CSV("\n", "\r\n"),
        JSON_LINES("\n", "\r\n"),
        /// Its objects may also follow each other on one line.
        JSON("\n", "\r\n", "", " ");

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<String> rowEnds;

        Format(String... rowEnds) {
            this.rowEnds = List.of(rowEnds);
        }
    }

    private RandomViews() {}

    /// The views of an hour, in their order but for less than 4 s. Each has its own user.
    public static List<View> hour(SplittableRandom random, int hour, long firstUser, int count) {
        return IntStream.range(0, count)
                .mapToObj(each -> new View(
                        PAGES.get(random.nextInt(PAGES.size())),
                        firstUser + each,
                        START.plusMillis(3_600_000L * hour + 3_600_000L * each / count - random.nextInt(4000))))
                .toList();
    }

    /// A file of some views, which may be compressed.
    ///
    /// @param isBroken whether it has one more row, which is no view
    public static byte[] file(SplittableRandom random, List<View> views, Format format, boolean isBroken)
            throws IOException {
        boolean isCsv = format == Format.CSV;
        List<String> rows = new ArrayList<>(isCsv ? List.of("page,user,at") : List.of());
        views.forEach(each -> rows.add(row(isCsv, each.page, each.user, each.at.toString())));
        if (isBroken) {
            rows.add(rows.size() - random.nextInt(views.size()), row(isCsv, "/", 1, "noon"));
        }
        String end = format.rowEnds.get(random.nextInt(format.rowEnds.size()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = random.nextInt(3) == 0 ? new GZIPOutputStream(bytes) : bytes) {
            out.write((String.join(end, rows) + (random.nextBoolean() ? end : "")).getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static String row(boolean isCsv, String page, long user, String at) {
        return isCsv
                ? '"' + page.replace("\"", "\"\"") + "\"," + user + "," + at
                : "{\"page\":\"" + page.replace("\\", "\\\\").replace("\"", "\\\"") + "\",\"user\":" + user
                        + ",\"at\":\"" + at + "\"}";
    }
}
