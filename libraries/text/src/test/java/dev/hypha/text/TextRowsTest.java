package dev.hypha.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tables in the forms in which people save them.
class TextRowsTest {
    private static final List<List<String>> TABLE =
            List.of(List.of("1", "Zoë", "0.5"), List.of("2", "", "1.5"), List.of("3", "a\"b", "2"));

    @TempDir
    private Path folder;

    private int readAtOnce;

    private Path file(byte... bytes) throws IOException {
        return Files.write(folder.resolve("table"), bytes);
    }

    private List<List<String>> read(TextFormat format, byte... bytes) throws IOException {
        try (TextRows rows = TextRows.open(file(bytes), format)) {
            return all(rows);
        }
    }

    private static List<List<String>> all(TextRows rows) throws IOException {
        List<List<String>> all = new ArrayList<>();
        while (rows.next()) {
            List<String> row = new ArrayList<>();
            for (int field = 0; field < rows.size(); field++) {
                row.add(rows.text(field));
            }
            all.add(row);
        }
        return all;
    }

    private List<List<String>> read(String text) throws IOException {
        return read(TextFormat.OPEN, text.getBytes(StandardCharsets.UTF_8));
    }

    private String refusal(TextFormat format, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String message =
                assertThrows(TextException.class, () -> read(format, bytes)).getMessage();
        assertTrue(message.startsWith("HYP-TEXT-001 ") && message.contains(folder.toString()), message);
        return message;
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void anySeparatorAndLineEndGivesTheSameRows(String end) throws IOException {
        for (String sign : List.of(",", ";", "\t", "|")) {
            String text =
                    "1,Zoë,0.5\n2,,1.5\n3,\"a\"\"b\",2\n".replace(",", sign).replace("\n", end);
            assertEquals(TABLE, read(text), text);
            assertEquals(TABLE, read("Id,Name,Weight\n".replace(",", sign).replace("\n", end) + text), text);
            assertEquals(TABLE, read(text.replace(sign, " " + sign + " ")), text);
            assertEquals(TABLE, read(text.strip()), text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void unicodeIsKnownWithAndWithoutAMark(String name) throws IOException {
        String text = "1,Zoë,0.5\n2,,1.5\n3,\"a\"\"b\",2\n";
        assertEquals(TABLE, read(TextFormat.OPEN, text.getBytes(Charset.forName(name))));
        assertEquals(TABLE, read(TextFormat.OPEN, ("\uFEFF" + text).getBytes(Charset.forName(name))));
        assertEquals(TABLE, read(TextFormat.OPEN.with("encoding", name), text.getBytes(Charset.forName(name))));
    }

    @Test
    void rareCharactersSurviveTheEdgesOfBuffers() throws IOException {
        String long1 = "x".repeat(8191) + "😀".repeat(40_000);
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            List<List<String>> rows = read(TextFormat.OPEN, ("1," + long1 + "\n2,y\n").getBytes(charset));
            assertTrue(rows.equals(List.of(List.of("1", long1), List.of("2", "y"))), charset::name);
        }
    }

    @Test
    void theEndOfTheBufferMayFallOnAnyByteOfARow() throws IOException {
        String rows = "1,\"a\"\"\r\nb\" , ö\r\n\r\nid,name,note\r\n2,,\"\"\r3, c ,\"d\"";
        String top = "id,name,note\n" + "0,x,y\n".repeat(100) + "0,x,";
        for (int before = 0; before <= rows.length() + 2; before++) {
            List<List<String>> all = read(top + "y".repeat((1 << 16) - top.length() - 1 - before) + "\n" + rows);
            assertEquals(
                    List.of(List.of("1", "a\"\r\nb", "ö"), List.of("2", "", ""), List.of("3", "c", "d")),
                    all.subList(101, all.size()),
                    before + " bytes in the first buffer");
        }
    }

    @Test
    void otherEncodingsAreAskedForWhereTheyMatter() throws IOException {
        byte[] western = "Nr,Straße\n1,Zoë\n".getBytes(Charset.forName("windows-1252"));
        String message = assertThrows(TextException.class, () -> read(TextFormat.OPEN, western))
                .getMessage();
        assertTrue(message.contains("line 2") && message.contains("'Zoë'") && message.contains("'encoding'"), message);
        assertEquals(List.of(List.of("1", "Zoë")), read(TextFormat.OPEN.with("encoding", "windows-1252"), western));
        try (TextRows rows = TextRows.open(file(western), TextFormat.OPEN)) {
            assertEquals(List.of("Nr", "Straße"), rows.header());
            assertTrue(rows.next());
            assertEquals(1, rows.wholeNumber(0));
        }
    }

    @Test
    void quotesHoldSeparatorsAndLineEnds() throws IOException {
        assertEquals(
                List.of(List.of("1", "a,b\r\nc", ""), List.of("2", "d", "e")),
                read("\"1\",\"a,b\r\nc\",\"\"\r\n\"2\" , \"d\" ,e\r\n"));
        String unclosed = refusal(TextFormat.OPEN, "1,2\n3,\"4\n5,6\n");
        assertTrue(unclosed.contains("line 2 "), unclosed);
        assertTrue(refusal(TextFormat.OPEN, "1,2\n3,\"4\"5\n").contains("'3,\"4\"5'"));
    }

    @Test
    void titlesAndHeadersAreNoRows() throws IOException {
        Path file = file("Sales of 'North';;\n\nNo;Name;Sum\n7;x;0,5\n".getBytes(StandardCharsets.UTF_8));
        try (TextRows rows = TextRows.open(file, TextFormat.OPEN)) {
            assertEquals(List.of("No", "Name", "Sum"), rows.header());
            assertTrue(rows.next());
            assertEquals(4, rows.line());
            assertEquals(0.5, rows.number(2));
        }
        String texts = "a,b\nc,d\n";
        assertEquals(List.of(List.of("a", "b"), List.of("c", "d")), read(texts));
        TextFormat named = TextFormat.OPEN.with("header", "yes");
        assertEquals(List.of(List.of("c", "d")), read(named, texts.getBytes(StandardCharsets.UTF_8)));
        TextFormat skipping = TextFormat.OPEN.with("skip", "1").with("header", "no");
        assertEquals(List.of(List.of("c", "d")), read(skipping, texts.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void separatorsAreToldFromText() throws IOException {
        assertEquals(List.of(List.of("5", "2024-01-01 10:00")), read("5,2024-01-01 10:00\n"));
        assertEquals(List.of(List.of("New York, NY", "5")), read("New York, NY\t5\n"));
        assertEquals(List.of(List.of("1", "2", "0,5"), List.of("2", "3", "1,5")), read("1 2 0,5\n2 3 1,5\n"));
        assertEquals(List.of(List.of("1", "2"), List.of("1000", "2")), read("1\t\t2\n1000\t2\n"));
        assertTrue(refusal(TextFormat.OPEN, "a,b;c\nd,e;f\n").contains("'separator'"));
        assertEquals(
                List.of(List.of("a,b", "c")),
                read(TextFormat.OPEN.with("separator", ";"), "a,b;c\n".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void longFilesAreReadToTheirEnd() throws IOException {
        StringBuilder text = new StringBuilder("from to\r\n");
        for (int row = 0; row < 100_000; row++) {
            text.append(row).append(' ').append(row * 7919L).append(row % 3 == 0 ? "\r\n" : "\n");
        }
        try (TextRows rows =
                TextRows.open(file(text.toString().getBytes(StandardCharsets.UTF_8)), TextFormat.NUMBERS)) {
            for (int row = 0; row < 100_000; row++) {
                assertTrue(rows.next());
                assertEquals(row + 2, rows.line());
                assertEquals(row, rows.wholeNumber(0));
                assertEquals(row * 7919L, rows.wholeNumber(1));
            }
            assertEquals(false, rows.next());
            assertEquals(100_001, rows.lines());
        }
    }

    @Test
    void anOptionThatMakesNoSenseIsNamed() {
        for (String option : TextFormat.OPTIONS) {
            String message = assertThrows(IllegalArgumentException.class, () -> TextFormat.OPEN.with(option, "x y"))
                    .getMessage();
            assertTrue(message.startsWith("is ") && message.contains(", was 'x y'"), message);
        }
    }

    @Test
    void theHeaderShowsTheSeparatorWhateverTheLabelsContain() throws IOException {
        assertTrue(refusal(TextFormat.OPEN, "Umsatz, Mai\nshop;n\nA;3,5\nB;4,5\nC;1,5\nD;2,5\nE\n")
                .contains("'separator'"));
        assertEquals(List.of(List.of("1", "a|b"), List.of("2", "c|d")), read("id,label\n1,a|b\n2,c|d\n"));
        assertTrue(refusal(TextFormat.OPEN, "1,a|b\n2,c|d\n").contains("by comma or by bar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#N/A", "#REF!", "#DIV/0!", "#NAME?", "#NV", "#¡VALOR!"})
    void theErrorOfAFormulaIsNoComment(String cell) throws IOException {
        byte[] text = ("1,2\n#TODO! more\n#3,4\n" + cell + ",3\n").getBytes(StandardCharsets.UTF_8);
        assertEquals(List.of(List.of("1", "2"), List.of(cell, "3")), read(TextFormat.NUMBERS, text));
    }

    @Test
    void aCommentWithTheColumnsOfARowIsNamed() throws IOException {
        String text = "colour,from,to\n# one, two, three\nred,1,2\n#ff0000,2,3\n";
        try (TextRows rows = TextRows.open(file(text.getBytes(StandardCharsets.UTF_8)), TextFormat.NUMBERS)) {
            assertEquals(1, all(rows).size());
            assertEquals(4, rows.numberedComment());
        }
    }

    private List<Long> ids(String text, TextFormat format) throws IOException {
        List<Long> ids = new ArrayList<>();
        try (TextRows rows = TextRows.open(file(text.getBytes(StandardCharsets.UTF_8)), format)) {
            while (rows.next()) {
                ids.add(rows.wholeNumber(0));
            }
        }
        return ids;
    }

    @Test
    void aWholeNumberWithThreeDecimalsMayBeAThousandBelowOneWithout() throws IOException {
        assertEquals(List.of(999L, 1L), ids("999.000;1\n1.000;1\n", TextFormat.NUMBERS));
        assertEquals(List.of(999L, 1L), ids("999;1\n1.000;1\n", TextFormat.NUMBERS.with("decimal", "point")));
        String message = assertThrows(TextException.class, () -> ids("999;1\n1.000;1\n", TextFormat.NUMBERS))
                .getMessage();
        assertTrue(message.contains("may have a separator of thousands, was '1.000'"), message);
    }

    /// Each row with its line, then the refusal, if there is one.
    private List<String> pairs(Path file, int atOnce) throws IOException {
        List<String> read = new ArrayList<>();
        try (TextRows rows = TextRows.open(file, TextFormat.OPEN.with("header", "no"))) {
            long[] numbers = new long[2 * atOnce];
            while (rows.next()) {
                read.add(rows.line() + ": " + rows.wholeNumber(0) + " " + rows.wholeNumber(1));
                int count = rows.nextPairs(numbers) / 2;
                readAtOnce += count;
                for (int row = 0; row < count; row++) {
                    read.add((rows.line() - count + 1 + row) + ": " + numbers[2 * row] + " " + numbers[2 * row + 1]);
                }
            }
        } catch (TextException e) {
            read.add(e.getMessage());
        }
        return read;
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\t", ",", ";"})
    void pairsThatAreReadAtOnceEqualThoseOfSingleRows(String sign) throws IOException {
        List<String> harmless = List.of("", "-1 2", "1 -2", "1 2 ", "1 2 3", "\"1\" 2", "007 2e0");
        List<String> wrong = List.of("1", "1 2x", "1 2:", "1/ 2", "1é 2", "1 99999999999999999999", "1.000 2");
        Random random = new Random(sign.hashCode());
        for (String last : wrong) {
            StringBuilder text = new StringBuilder();
            for (int row = 0; row < 8000; row++) {
                String line = row == 7900
                        ? last
                        : row > 1000 && random.nextInt(50) == 0
                                ? harmless.get(random.nextInt(harmless.size()))
                                : (random.nextLong() >>> random.nextInt(1, 64)) + " "
                                        + (random.nextLong() >>> random.nextInt(1, 64));
                text.append(line.replace(" ", sign))
                        .append(List.of("\n", "\r\n", "\r").get(random.nextInt(3)));
            }
            Path file = file(text.toString().getBytes(StandardCharsets.UTF_8));
            List<String> oneByOne = pairs(file, 0);
            assertEquals(oneByOne, pairs(file, 100), last);
            assertTrue(oneByOne.size() > 7000, oneByOne.getLast());
        }
        assertTrue(readAtOnce > 40_000, readAtOnce + " rows were read at once");
    }
}
