package dev.hypha.durable.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.core.internal.bridge.CodeHashes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeStampTest {
    private static final CodeHashes CODE = new CodeHashes(0xc0de, -2);

    @Test
    void theFirstFormatIsWrittenAndRead() {
        assertEquals(
                "1 begun fffffffffffffffe",
                CodeStamp.of(CodeStamp.Basis.BEGUN, CODE).write());
        assertEquals(
                "1 inherited 000000000000c0de",
                CodeStamp.of(CodeStamp.Basis.INHERITED, CODE).write());
        assertTrue(CodeStamp.read("1 begun fffffffffffffffe").isOf(CODE));
        assertTrue(CodeStamp.read("1 inherited 000000000000c0de").isOf(CODE));
    }

    @Test
    void onlyAnInheritedHistoryIgnoresWhatTheCodeReads() {
        CodeHashes otherSetting = new CodeHashes(CODE.code(), 7);

        assertFalse(CodeStamp.of(CodeStamp.Basis.BEGUN, CODE).isOf(otherSetting));
        assertTrue(CodeStamp.of(CodeStamp.Basis.INHERITED, CODE).isOf(otherSetting));
    }

    @Test
    void codeThatCannotBeExaminedShowsNoChange() {
        assertTrue(CodeStamp.of(CodeStamp.Basis.BEGUN, CODE).isOf(CodeHashes.UNKNOWN));
        assertTrue(CodeStamp.of(CodeStamp.Basis.BEGUN, CodeHashes.UNKNOWN).isOf(CODE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1 mixed 0000000000000000", "2 begun 0000000000000000", "1 other 00", "1 begun xyz"})
    void anyOtherTextIsOfNoCode(String stored) {
        assertFalse(CodeStamp.read(stored).isOf(new CodeHashes(0, 0)));
    }
}
