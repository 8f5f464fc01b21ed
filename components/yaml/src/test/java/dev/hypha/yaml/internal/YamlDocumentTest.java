package dev.hypha.yaml.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

class YamlDocumentTest {
    private static final String ROCKET = "\uD83D\uDE80";

    private final List<String> problems = new ArrayList<>();

    private String read(String text) {
        return shown(YamlDocument.read(text, LoadSettings.builder().setLabel("file"), problems::add)
                .orElseThrow());
    }

    private static String shown(Node node) {
        return switch (node) {
            case MappingNode mapping ->
                mapping.getValue().stream()
                        .map(each -> shown(each.getKeyNode()) + "=" + shown(each.getValueNode()))
                        .collect(Collectors.joining(",", "{", "}"));
            case SequenceNode list ->
                list.getValue().stream().map(YamlDocumentTest::shown).collect(Collectors.joining(",", "[", "]"));
            default -> ((ScalarNode) node).getValue();
        };
    }

    private void assertRefused(String text, String... parts) {
        String message =
                assertThrows(YamlEngineException.class, () -> read(text)).getMessage();
        for (String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void anEmojiMayBeAnywhere() {
        for (int before = 1015; before < 1030; before++) {
            String value = "x".repeat(before) + ROCKET;
            assertEquals("{a=" + value + "}", read("a: " + value));
        }
        assertEquals("{a=" + ROCKET.repeat(3000) + "}", read("a: " + ROCKET.repeat(3000)));
        assertEquals("{a=" + ROCKET + "}", read("{\"a\": \"\\ud83d\\ude80\"}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\n\t\"a\": \"x\ty\",\n\t\"b\": [\n\t\t1,\n\t\t2\n\t]\n}\n",
                "\t{\"a\"\t:\t\t\"x\ty\",\r\n\t \t\"b\":\t[1\t,\t2]}\t\r\n\t\r\n",
                "# " + ROCKET + ROCKET + "\n{\n\t\ta: x\ty,\n\t\tb: [1, 2]\n}",
                "a:\tx\ty\t# why\n\t\n\t# more\nb:\t\n-\t1\n-\t\t2\t\n",
                "a:\t'x\ty'\t\nb:\t[\n\t\t1,\n\t\t2]\n",
                "a:\t|-\t# text\n  x\ty\nb:\n  \t[1, 2]\n",
                "a:\n \tx\ty\nb:\t&list\t[1, 2]\n"
            })
    void tabsSeparateLikeBlanksAndStayWithinValues(String text) {
        assertEquals("{a=x\ty,b=[1,2]}", read(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:\n\tb: 1\n", "a:\n \tb: 1\n", "a:\n\t- 1\n", "a: 1\n\tb\n", "a:\t1\n\tb: 2\n"})
    void tabsDoNotIndentBlocks(String text) {
        assertRefused(text, "line 2", "TAB");
    }

    @Test
    void anotherMistakeIsNotBlamedOnTabs() {
        assertRefused("{\n\t\t\"a\": 1,\n\t\t\"b\": \"2\" \"c\"\n}", "line 3", "expected ','");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b: !spot",
                "selector: !spot gpu",
                "b: ! spot",
                "principals: !not [x]",
                "b: [!spot ]",
                "x-shared: &shared {selector: !spot }",
                "x-shared: {selector: &shared !spot }"
            })
    void tagsThatLoseAPartOfAValueAreProblems(String line) {
        read("x-notes: 1\n" + line + "\n");
        assertEquals(1, problems.size());
        assertTrue(problems.getFirst().matches("line 2 has '!.*quotes.*"), problems.getFirst());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b: !env HOME",
                "b: !list [x]",
                "b: !!binary eA==",
                "!spot b: 1",
                "b: [{selector: a}, !job {c: d}]"
            })
    void otherTagsBeforeAValueAreIgnored(String line) {
        assertEquals(read(line.replaceFirst("!\\S+ ", "")), read(line));
        assertEquals(List.of(), problems);
    }

    @Test
    void harmlessTagsAreNoProblems() {
        assertEquals(
                "{a=007,b=[1],c=*,d=!spot,x-notes=y}",
                read("--- !!shop.Job\na: !!str 007\nb: !!seq [!!int 1]\nc: ! '*'\nd: '!spot'\nx-notes: !ref y"));
        assertEquals(List.of(), problems);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: {b: !spot}", "a: !spot, gpu", "a: [*]", "a: [*.pay]"})
    void signsOfYamlAtTheStartOfAValueNeedQuotes(String text) {
        assertRefused(text, "in quotes", "line 1");
    }

    @Test
    void aBlockEndsWithALineBreakOnlyIfTheFileDoes() {
        assertEquals("{a=text}", read("a: |\n  text"));
        assertEquals("{a=text\n}", read("a: |\n  text\n"));
    }

    @Test
    void commentsOfOtherLanguagesAreNamed() {
        assertRefused("// ranks\n{\n\t\t\"a\": \"http://b\"\n}", "line 1 ", "//", "with #");
        assertRefused("// ranks\n{\"a\":1}", "line 1 ", "//");
        assertRefused("/* two\n lines */\n{\n \"a\": 1\n}", "line 1 ", "/*");
        assertRefused("{\n \"a\": 1, // one\n \"b\": 2\n}", "line 2 ", "//");
        assertRefused("a: |\n  // text\nb: c: d\n", "line 3", "mapping values");
    }

    @Test
    void deepTextsAreRefused() {
        assertRefused("a: " + "[".repeat(20_000) + "]".repeat(20_000), "line 1 is nested too deeply");
        assertRefused("a:\n" + "- ".repeat(20_000), "line 2 is nested too deeply");
        assertRefused("{a: ".repeat(20_000), "nested too deeply");
        assertRefused("a: &a {!!merge <<: *a}", "merges");
    }

    @Test
    void charactersThatAreNoTextAreNamed() {
        assertRefused("a: 1\nb: \u001b[0m", "line 2", "U+001B");
        assertRefused("a:\u00A01\nb: 2", "line 1", "non-breaking space");
        assertRefused("a: \"\\UFFFFFFFF\"");
    }
}
