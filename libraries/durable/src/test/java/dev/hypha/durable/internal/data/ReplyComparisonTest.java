package dev.hypha.durable.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyComparisonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100               | 100.0                 | SAME
            100               | 101                   | DIFFERENT
            100               | "100"                 | DIFFERENT
            true              | false                 | DIFFERENT
            "PAID"            | "DECLINED"            | DIFFERENT
            100               | {"sum":100}           | DIFFERENT
            {"a":1,"b":2}     | {"b":2,"a":1}         | SAME
            {"a":1}           | {"a":1,"b":null}      | DIFFERENT
            {"a":{"b":1}}     | {"a":{"b":2}}         | DIFFERENT
            []                | {}                    | DIFFERENT
            ["a","b"]         | ["b","a"]             | SAME
            ["a","b"]         | ["a","c"]             | DIFFERENT
            ["a","a","b"]     | ["a","b","b"]         | DIFFERENT
            [{"a":[1,4]},[2]] | [[2],{"a":[4,1]}]     | SAME
            """)
    void noOtherValueReversesAnAnswer(String stored, String given, ReplyComparison expected) {
        assertEquals(
                expected,
                ReplyComparison.of(new Answer(stored, Optional.empty()), new Answer(given, Optional.empty())));
    }

    @Test
    void aRefusalReversesAReply() {
        Answer refusal = Answer.refusing(Errors.badValue("a"));
        assertEquals(ReplyComparison.REVERSED, ReplyComparison.of(refusal, Answer.of(1)));
        assertEquals(ReplyComparison.REVERSED, ReplyComparison.of(Answer.of(1), refusal));
    }

    @Test
    void aRefusalMayGiveAnotherReason() {
        assertEquals(
                ReplyComparison.DIFFERENT,
                ReplyComparison.of(Answer.refusing(Errors.badValue("a")), Answer.refusing(Errors.badValue("b"))));
    }
}
