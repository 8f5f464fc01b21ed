package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.rollout.internal.Document.Format;
import dev.hypha.text.YamlValues;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "UTF-32BE", "X-UTF-32LE-BOM", "ISO-8859-1"})
    void propertiesKeepEncodingCommentsAndOtherLines(Charset charset) throws IOException {
        byte[] before =
                "# Größe \\\r\nlong = a,\\\r\n  b\r\n\r\npath=C:\\\\\r\ngone 1\r\nlong: twice".getBytes(charset);
        assertArrayEquals(
                "# Größe \\\r\nlong=http://a\r\n\r\npath=C:\\\\\r\nlong=http://a\r\n".getBytes(charset),
                Document.of(before).edit(Format.PROPERTIES, Map.of("long", "http://a"), List.of("gone")));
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
            Map<String, Object> expected = new TreeMap<>(before.values(Format.PROPERTIES));
            expected.putAll(set);
            Map<String, String> actual =
                    Document.of(before.edit(Format.PROPERTIES, set, List.of())).values(Format.PROPERTIES);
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
                        .readTree(before.edit(Format.JSON, Map.of("a.b", true), List.of("c.f", "x.y")))
                        .toString());
        assertFalse(assertThrows(
                        IOException.class,
                        () -> Document.of("{\"a\": secret}".getBytes(UTF_8)).values(Format.JSON))
                .getMessage()
                .contains("secret"));
    }

    private static String edit(Format format, String before, String set, String remove) throws IOException {
        Map<String, Object> values =
                YamlValues.read(set, "set", 1000, Assertions::fail).orElseThrow();
        Document document = Document.of(before.replace('~', '\n').getBytes(UTF_8));
        return new String(document.edit(format, values, remove == null ? List.of() : List.of(remove)), UTF_8)
                .replace('\n', '~');
    }

    /// A tilde is a line end.
    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            JSON! {"h": {"a.b": {"p": 1}}}          ! {h: {a.b: {p: 2}}}  !     ! {"h": {"a.b": {"p": 2}}}
            JSON! {"h": {"x": 1}}                   ! {h: {a.b: {p: 2}}}  !     ! {"h": {"x": 1, "a.b": {"p": 2}}}
            JSON! {"h": {"a": {"b": 1}}}            ! {h: {a.b: 2}}       !     ! {"h": {"a": {"b": 2}}}
            JSON! {"h": {"a.b": 1}}                 ! {h.a.b: 2}          !     ! {"h": {"a.b": 2}}
            JSON! {"a.b": 1}                        ! {a: {b: 2}}         !     ! {"a.b": 2}
            JSON! {"x": 1}                          ! {a.b: {c.d: 2}}     !     ! {"x": 1, "a": {"b": {"c.d": 2}}}
            JSON! {"s": [{"p": 1}, {"p": 1}]}       ! {'s[0].p': 2, s.1.q: 3} ! ! {"s": [{"p": 2}, {"p": 1, "q": 3}]}
            JSON! {"s[0].p": 1}                     ! {'s[0].p': 2}       !     ! {"s[0].p": 2}
            JSON! {"v": "1.9", "on": "true"}        ! {v: 1.10, on: false} !    ! {"v": "1.10", "on": "false"}
            JSON! {"v": ["1.9"], "n": "auto"}       ! {v: [1.10], n: 4}   !     ! {"v": ["1.10"], "n": 4}
            JSON! {"v": 1.9}                        ! {v: '1.10'}         !     ! {"v": "1.10"}
            JSON! {"v": "1"}                        ! {v: 2}              ! v   ! {~  "v": 2~}
            JSON! // a~{~\t"a": 1 // one~}          ! {b: x}              !     ! // a~{~\t"a": 1, // one~\t"b": "x"~}
            JSON! {~ "a": 1, /* , */~ "b": 2~}      ! {a: 3}              ! b   ! {~ "a": 3 /* , */~}
            JSON! {~ "a": 1,~}                      ! {b: 2}              !     ! {~ "a": 1,~ "b": 2,~}
            JSON! {"a": 1, "b": null}               ! {b.c: 2}            ! a   ! {"b": {"c": 2}}
            YAML! a: 😀 # one~b:~    c: 1 # two~    ! {b.c: 2, b.d.e: no} !     ! a: 😀 # one~b:~    c: 2 # two~    d:~      e: "no"~
            YAML! s:~- p: 1~  q: 1~- p: 1~z: 1      ! {'s[1].q': a b}     ! s.0.p ! s:~- q: 1~- p: 1~  q: "a b"~z: 1
            YAML! s:~- a~- b~# end~z: 1~            ! {s: [c]}            !     ! s: ["c"]~# end~z: 1~
            YAML! t: |~  one~  two~v: '1.9'~        ! {t: x, v: 1.10}     !     ! t: x~v: "1.10"~
            YAML! a: True~b: no~m: 0600~c: de~      ! {a: false, b: yes, m: 0644, c: no} ! ! a: false~b: yes~m: 0644~c: "no"~
            YAML! a:~b:~                            ! {a: 1, b.c: 2}      !     ! a: 1~b:~  c: 2~
            YAML! a:~  b: 1~c: {d: 1}~              ! {c.e: 2}            ! a.b ! a: {}~c: {d: 1, e: 2}~
            YAML! ---~# none~                       ! {a.b: 1}            !     ! ---~# none~a:~  b: 1~
            YAML! d: &d~  p: &p 1~e: *d~            ! {d.p: 2}            !     ! d: &d~  p: &p 2~e: *d~
            YAML! d: &d~  m: {p: 1, q: 1}~e:~  <<: *d~ ! {e.m.p: 2}       !     ! d: &d~  m: {p: 1, q: 1}~e:~  <<: *d~  m:~    p: 2~    q: 1~
            """)
    void keysChangeAndAllElseStaysAsWritten(Format format, String before, String set, String remove, String after)
            throws IOException {
        assertEquals(after, edit(format, before, set, remove));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            JSON! {"s": [1]}               ! {'s[1]': 2}  !      ! 's' is a list of 1
            JSON! {"s": [1]}               ! {s.p: 2}     !      ! 's' is a list of 1
            JSON! {"s": {}}                ! {'s[0]': 2}  !      ! 's' is no list
            JSON! {"s": 1}                 ! {s.p: 2}     !      ! 's' is a single value
            JSON! {"s": [1, 2]}            ! {a: 1}       ! s[0] ! set the whole list
            YAML! a: 1~---~a: 2            ! {a: 3}       !      ! several YAML documents
            YAML! a: 1~a: 2                ! {a: 3}       !      ! the key 'a' twice
            YAML! d: &d {p: 1}~e: {<<: *d, q: 1} ! {a: 3}       ! e.p  ! merged from an anchor
            """)
    void changeThatCannotBeRightIsRefused(Format format, String before, String set, String remove, String why) {
        String message = assertThrows(IOException.class, () -> edit(format, before, set, remove))
                .getMessage();
        assertTrue(message.contains(why), message);
    }
}
