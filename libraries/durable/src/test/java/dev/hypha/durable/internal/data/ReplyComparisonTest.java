package dev.hypha.durable.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyComparisonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100                    | 100.0                  | SAME
            100                    | 101                    | CONTRADICTING
            1798900000000          | 1798900000017          | REWORDED
            "order-8f3a"           | "order-07c1"           | REWORDED
            "2060-01-01"           | "2060-01-02"           | REWORDED
            "1.50"                 | "1.75"                 | CONTRADICTING
            true                   | false                  | CONTRADICTING
            "PAID"                 | "DECLINED"             | CONTRADICTING
            "ok"                   | "thank you"            | REWORDED
            "2060-01-01T00:00:00Z" | "2060-01-02T00:00:00Z" | REWORDED
            "00000000-0000-0000-0000-00000000000a" | "00000000-0000-0000-0000-00000000000b" | REWORDED
            100                    | {"sum":100}            | REWORDED
            {"a":1,"b":2}          | {"b":2,"a":1}          | SAME
            {"a":1}                | {"a":1,"b":2}          | REWORDED
            {"a":1,"b":2}          | {"a":1,"c":2}          | REWORDED
            {"a":{"b":1}}          | {"a":{"b":2},"c":3}    | CONTRADICTING
            ["a","b"]              | ["b","a"]              | SAME
            ["a","b"]              | ["a","c"]              | CONTRADICTING
            ["a"]                  | ["a","a"]              | CONTRADICTING
            [{"a":1},{"a":2}]      | [{"a":2,"b":0},{"a":1,"b":0}] | REWORDED
            """)
    void onlyAnotherDecisionContradicts(String stored, String given, ReplyComparison expected) {
        assertEquals(
                expected,
                ReplyComparison.of(new Answer(stored, Optional.empty()), new Answer(given, Optional.empty())));
    }

    @Test
    void aRefusalMayGiveAnotherReason() {
        assertEquals(
                ReplyComparison.REWORDED,
                ReplyComparison.of(Answer.refusing(Errors.badValue("a")), Answer.refusing(Errors.badValue("b"))));
    }
}
