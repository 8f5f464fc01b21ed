package dev.hypha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.spi.internal.progress.ProgressFigures;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
    private static final String ERASE = "\r\033[K";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();

    /// Draws only when the test says so.
    private ProgressLine line(boolean terminal, ProgressText text) {
        return new ProgressLine(() -> text, terminal, stream(printed), stream(lines), () -> 80);
    }

    private static PrintStream stream(ByteArrayOutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    private static String text(ByteArrayOutputStream of) {
        return of.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    @Test
    void itSaysHowFarAndForHowLong() {
        Duration elapsed = Duration.ofSeconds(10);
        assertEquals(
                "[==========          ] 50 % 1,000 of 2,000, 3 failed, 100/s, 10 s left: a.csv, b.csv",
                new ProgressText(1000, 2000, 3, "a.csv, b.csv").line(elapsed));
        assertEquals(
                "[                    ] 1 % 1 of 100, 6.0/min, 16 min 30 s left",
                new ProgressText(1, 100, 0, "").line(elapsed));
        assertEquals("40, 4.0/s", new ProgressText(40, 0, 0, "").line(elapsed));
        assertEquals("[                    ] 0 % 0 of 7", new ProgressText(0, 7, 0, "").line(elapsed));
        assertEquals("[====================] 100 % 8 of 7", new ProgressText(8, 7, 0, "").line(elapsed));
        assertEquals("0", new ProgressText(0, 0, 0, "").line(Duration.ZERO));
    }

    @Test
    void stragglersGetNoEstimateOfZero() {
        Duration elapsed = Duration.ofSeconds(10);
        assertEquals(
                "[=================== ] 99 % 1,000 of 1,002, 100/s", new ProgressText(1000, 1002, 0, "").line(elapsed));
        assertEquals(
                "[=================== ] 95 % 1,000 of 1,050, 100/s, 1 s left",
                new ProgressText(1000, 1050, 0, "").line(elapsed));
    }

    @Test
    void aTerminalHasOneLineWithTextAboveIt() {
        ProgressLine line = line(true, new ProgressText(0, 0, 0, "Köln 👩‍💻.csv"));
        line.redraw(12);
        line.print("orders-17.csv: no price");
        line.redraw(11);
        line.close();
        line.close();
        line.redraw(80);
        line.print("over");
        assertEquals(
                ERASE + "0: Köln 👩‍💻." + ERASE + "orders-17.csv: no price\n" + ERASE + "0: Köln 👩‍💻" + ERASE
                        + "over\n",
                text(printed));
    }

    @Test
    void elsewhereTheLastStateIsALineOfItsOwn() {
        ProgressLine line = line(false, new ProgressText(2, 2, 1, ""));
        line.print("orders-17.csv: no price");
        line.close();
        assertEquals("orders-17.csv: no price\n", text(printed));
        assertEquals("[====================] 100 % 2 of 2, 1 failed\n", text(lines));
    }

    @Test
    void noCharacterIsCutInHalf() {
        assertEquals("価格", TerminalText.fitting("価格表", 5));
        assertEquals("価格表", TerminalText.fitting("価格表", 6));
        assertEquals("a", TerminalText.fitting("a👨‍👩‍👧b", 2));
        assertEquals("a👨‍👩‍👧", TerminalText.fitting("a👨‍👩‍👧b", 3));
        assertEquals("e\u0301", TerminalText.fitting("e\u0301e", 1));
        assertEquals("ｱｲ", TerminalText.fitting("ｱｲｳ", 2));
        assertEquals("a b", TerminalText.fitting("a\nb", 9));
        assertEquals("a [2J", TerminalText.fitting("a\033[2J", 9));
        assertEquals("", TerminalText.fitting("a", 0));
    }

    @Test
    void aTerminalThatDoesNotTellItsWidthHasAUsualOne() {
        assertTrue(TerminalText.terminalWidth() > 0);
    }

    @Test
    void rememberedResultsAreNoPartOfTheSpeed() {
        assertEquals(
                "[==========          ] 50 % 1,000 of 2,000, 900 remembered, 10/s, 1 min 40 s left",
                new ProgressText(new ProgressFigures(1000, 2000, 0, 900), "").line(Duration.ofSeconds(10)));
    }

    @Test
    void textOfOthersErasesTheLineOnlyWhileItIsShown() {
        try (ProgressLine line = line(true, new ProgressText(0, 0, 0, ""))) {
            line.start();
            ProgressLine.printAbove(stream(printed), "during");
        }
        assertTrue(text(printed).contains(ERASE + "during\n"), text(printed));
        printed.reset();
        ProgressLine.printAbove(stream(printed), "after");
        assertEquals("after\n", text(printed));
    }
}
