package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "UTF-32BE", "X-UTF-32LE-BOM", "ISO-8859-1"})
    void propertiesKeepEncodingCommentsAndOtherLines(Charset charset) throws IOException {
        byte[] before =
                "# Größe \\\r\nlong = a,\\\r\n  b\r\n\r\npath=C:\\\\\r\ngone 1\r\nlong: twice".getBytes(charset);
        assertArrayEquals(
                "# Größe \\\r\nlong=http://a\r\n\r\npath=C:\\\\\r\nlong=http://a\r\n".getBytes(charset),
                Document.of(before).edit(false, Map.of("long", "http://a"), List.of("gone")));
    }

    @Test
    void anyEditOfAnyPropertiesChangesOnlyItsKey() throws IOException {
        Random random = new Random(1);
        Supplier<String> text = () -> random.ints(random.nextInt(12), 0, 10)
                .mapToObj(i -> "ab =:#\\\n\t€".substring(i, i + 1))
                .collect(Collectors.joining());
        for (int i = 0; i < 3000; i++) {
            Document before = Document.of(("k" + text.get()).getBytes(UTF_8));
            Map<String, Object> set = Map.of(text.get() + "k", text.get());
            Map<String, Object> expected = new TreeMap<>(before.values(false));
            expected.putAll(set);
            Map<String, String> actual =
                    Document.of(before.edit(false, set, List.of())).values(false);
            Stream.of(expected, actual).forEach(each -> each.remove("")); // a lone backslash at the end
            assertEquals(expected, actual, before::text);
        }
    }

    @Test
    void jsonKeysAreFoundFlatAndNested() throws IOException {
        Document before = Document.of("{\"a.b\": 1, \"c\": {\"d\": 1.10, \"e\": null, \"f\": 1}}".getBytes(UTF_8));
        assertEquals(
                "{\"a.b\":true,\"c\":{\"d\":1.10,\"e\":null}}",
                Texts.JSON
                        .readTree(before.edit(true, Map.of("a.b", true), List.of("c.f", "x.y")))
                        .toString());
        assertFalse(assertThrows(
                        IOException.class,
                        () -> Document.of("{\"a\": secret}".getBytes(UTF_8)).values(true))
                .getMessage()
                .contains("secret"));
    }
}
