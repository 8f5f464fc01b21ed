package dev.hypha.stream.connect;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.stream.EventFormat;
import dev.hypha.stream.StreamException;
import dev.hypha.text.TextFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {
    record Sale(String shopName, double price, Optional<Integer> count) {}

    private static final Sale SALE = new Sale("Köln", 1.5, Optional.empty());

    @TempDir
    Path folder;

    private Readers<Sale> read(String text, TextFormat format) throws IOException {
        Files.writeString(folder.resolve("a"), text, format.encoding().orElse(UTF_8));
        return new Readers<>(Csv.<Sale>in(folder).format(format).once(), Sale.class, 1).drain();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shopName,price\nKöln,1.5",
                "\uFEFFSales by price, March;;\r\n;;\r\nPRICE;Shop Name;count\r\n1,5;Köln;\r\n;;\r\n",
                "Price\rnote\tshop_name\tprice\r\"a\rb\"\t Köln \t1.50\r",
                "\"shopname\"|\"price\"\n\"Köln\"|\"1,5\"|\n\"shopname\"|\"price\"\n",
                "shopName   price\nKöln       1.5\n",
                "\uFEFF\"shopName\",\"price\"\n\uFEFF\"shopName\",\"price\"\nKöln,1.5\n",
                "shopName,price,count\nKöln,1.5,NULL\n",
                "shopName\tprice\tcount\nKöln\t1.5\t\\N\n"
            })
    void filesAreReadAsSpreadsheetsSaveThem(String text) throws IOException {
        Readers<Sale> readers = read(text, TextFormat.OPEN);
        assertEquals(List.of(), readers.broken);
        assertEquals(List.of(SALE), readers.events);
    }

    @Test
    void optionsOverrideDetection() throws IOException {
        TextFormat format = TextFormat.OPEN
                .with("encoding", "windows-1252")
                .with("separator", ":")
                .with("header", "no")
                .with("skip", "1")
                .with("decimal", "comma");
        assertEquals(List.of(SALE), read("top\nKöln:1,500\n", format).events);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a;1.234|the field 'price' may be a fraction",
                "a;7d|the field 'price' must be a number",
                "a;|the field 'price' is empty",
                "a|the field 'price' is missing",
                "a;1;2,5|the field 'count' must be a whole number",
                "a;1;2;3|it has 4 cells for 3 columns",
                "\"a;1|a quote is not closed"
            })
    void aBrokenRowTakesNoOtherRowWithIt(String row, String reason) throws IOException {
        Readers<Sale> readers = read("shopName;price;count\n" + row + "\nKöln;1,5\n\"Köln\";1,5\n", TextFormat.OPEN);
        assertEquals(List.of(SALE, SALE), readers.events);
        assertTrue(readers.reasons().getFirst().startsWith(reason), readers.reasons()::toString);
        assertEquals(row, new String(readers.broken.getFirst().bytes(), UTF_8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a;1.250;3|a;1,5;3|the field 'price' may be a fraction or have separators of thousands",
                "a;1;3|a;1;1.000|the field 'count' may have a separator of thousands"
            })
    void theRowsAboveShowThatARowIsAmbiguous(String above, String row, String reason) throws IOException {
        String text = "shopName;price;count\n" + above + "\n" + row + "\n";
        Readers<Sale> readers = read(text.replace(';', '\t'), TextFormat.OPEN);
        assertEquals(1, readers.events.size());
        assertTrue(readers.reasons().getFirst().startsWith(reason), readers.reasons()::toString);
    }

    @Test
    void eachRowThatMayBeShiftedIsReadAndNamed() throws IOException {
        Readers<Sale> readers = read("shopName,price,count\na,1,\nb,1,2,\nc,1,2\nd,1,2,\n", TextFormat.OPEN);

        assertEquals(4, readers.events.size());
        assertEquals(
                List.of("line 3", "line 5"),
                readers.warnings.stream()
                        .map(each -> each.replaceFirst(" of .* ends with more separators.*", ""))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"2,Smith, John,|1", "2, Smith, John,|2", "2,\"Smith, John\",a,|2"})
    void aRowThatACommaInATextHasShiftedIsBroken(String row, int events) throws IOException {
        Readers<Sale> readers = read("price,shopName,unused\n1,a,\n" + row + "\n", TextFormat.OPEN);

        assertEquals(
                List.of(events, 2 - events),
                List.of(readers.events.size(), readers.reasons().size()));
    }

    @Test
    void aSecondHeaderInAnotherOrderEndsTheJob() {
        StreamException refusal = assertThrows(
                StreamException.class, () -> read("shopName,price\n1,2\nprice,shopName\n1,2\n", TextFormat.OPEN));
        assertTrue(refusal.getMessage().matches(".*line 3 of .* it is a second header.*"), refusal::getMessage);
    }

    record Invoice(boolean paid, LocalDate due, Instant sent) {}

    @Test
    void anExportHasItsOwnFlagsDatesAndNames() throws IOException {
        Files.writeString(
                folder.resolve("a"), "paid;Fällig;sent\nt;01.03.2026 00:00;01.03.2026 13:00\nf;30.02.2026 00:00;0\n");
        EventFormat values = EventFormat.DEFAULT
                .timePattern("dd.MM.yyyy HH:mm")
                .timeZone(ZoneId.of("Europe/Berlin"))
                .field("due", "fällig");
        Readers<Invoice> readers = new Readers<>(Csv.<Invoice>in(folder).values(values), Invoice.class, 1).drain();
        assertEquals(
                List.of(new Invoice(true, LocalDate.of(2026, 3, 1), Instant.parse("2026-03-01T12:00:00Z"))),
                readers.events);
        assertTrue(
                readers.reasons().getFirst().startsWith("the field 'fällig' must be a date"),
                readers.reasons()::toString);
    }

    @Test
    void numbersMayHaveARealMinusSignOrBeInfinite() throws IOException {
        assertEquals(
                List.of(
                        new Sale("a", -7.25, Optional.of(-3)),
                        new Sale("b", Double.POSITIVE_INFINITY, Optional.empty()),
                        new Sale("c", Double.NEGATIVE_INFINITY, Optional.empty())),
                read("shopName;price;count\na;−7,25;−3\nb;inf;\nc;-Inf;\n", TextFormat.OPEN).events);
    }

    @Test
    void aWrongHeaderIsNamedWithoutWaitingForMoreRows() throws IOException {
        Files.writeString(folder.resolve("a"), "shopName,cost\na,1\n");
        Files.writeString(folder.resolve("b"), "a,1\nb,2\nc,3\n");
        List<String> reasons =
                new Readers<>(Csv.in(folder), Sale.class, 1).drain().reasons();
        assertEquals(4, reasons.size());
        assertEquals("the header must have one column 'price', and has [shopName, cost]", reasons.getFirst());
        assertTrue(reasons.getLast().startsWith("no row at the top of the file names the columns"));
    }

    @Test
    void aRowWithLineEndsMayArriveInPieces() throws IOException {
        Readers<Sale> readers = new Readers<>(Csv.in(folder), Sale.class, 1);
        for (byte each : "Title\r\nshopName,price\r\n\"a\"\"\r\nb\",2\r\nKöln,1.5\r\n".getBytes(UTF_8)) {
            Files.write(folder.resolve("a"), new byte[] {each}, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            readers.drain().restore(1 + (each & 1));
        }
        assertEquals(List.of(new Sale("a\"\r\nb", 2, Optional.empty()), SALE), readers.events);
        assertEquals(List.of(), readers.broken);
    }

    @Test
    void aWholeNumberThatMayHaveThousandsIsReadAndNamed() throws IOException {
        Readers<Sale> readers = read("shopName;price;count\na;1;800\nb;1;45,000\nc;1;2\n", TextFormat.OPEN);

        assertEquals(3, readers.events.size());
        assertEquals(1, readers.warnings.size());
        assertHas(readers.warnings, "line 3", "for 45 or 45000");
    }

    @Test
    void anAmbiguousColumnIsNamedOnce() throws IOException {
        Readers<Sale> readers = read("shopName\tprice\n" + "a\t950\nb\t1.200\n".repeat(50), TextFormat.OPEN);

        assertEquals(1, readers.warnings.size());
        assertHas(readers.warnings, "line 3", "'price'", "for 1200 or 1.2");
    }

    @Test
    void theNumbersAboveAlsoDecideAfterARecovery() throws IOException {
        Path file = Files.writeString(folder.resolve("a"), "shopName\tprice\n" + "a\t7\n".repeat(30_000) + "a\t0,5\n");
        Readers<Sale> readers = new Readers<>(Csv.in(folder), Sale.class, 1);
        readers.drain().restore(1);
        Files.writeString(file, "b\t2.400\n", StandardOpenOption.APPEND);

        assertEquals(30_002, readers.drain().events.size());
        assertEquals(2400, readers.events.getLast().price());
    }

    @Test
    void rowsBetweenStrayQuotesAreNamedOrReadByAnOption() throws IOException {
        String usual = "a\t1\n".repeat(20);
        Readers<Sale> joined =
                read("shopName\tprice\n" + usual + "\"Best of\t5\nplain\t6\n12\"\t8\n" + usual, TextFormat.OPEN);
        assertHas(joined.warnings, "line 22", "'quotes'");
        for (boolean encloseCells : List.of(true, false)) {
            Readers<Sale> readers =
                    new Readers<>(Csv.<Sale>in(folder).quotes(encloseCells).once(), Sale.class, 1).drain();
            assertEquals(encloseCells ? 41 : 43, readers.events.size());
            assertEquals(List.of(), readers.warnings);
        }
    }
}
