package dev.hypha.build.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignaturesTest {
    private static final String SOURCE = """
            import java.lang.annotation.*;
            import java.util.*;
            class Shop {
                static final int LIMIT = 3;
                @Target(ElementType.TYPE_USE) @interface Nullable {}
                static class Cart {}
                List<String> find(long from, String name) { int count = 1; return null; }
            }
            """;

    @TempDir
    private static Path folder;

    private static String original;

    @BeforeAll
    static void compileOriginal() throws IOException {
        original = signaturesOf(SOURCE);
    }

    private static String signaturesOf(String source) throws IOException {
        Path classes = Files.createTempDirectory(folder, "classes");
        String file = Files.writeString(classes.resolve("Shop.java"), source).toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-g", "-proc:none", "-cp", classes.toString(), file));
        return Signatures.of(classes);
    }

    private static String signaturesWith(String old, String replacement) throws IOException {
        assertTrue(SOURCE.contains(old), old);
        return signaturesOf(SOURCE.replace(old, replacement));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int count = 1; | long other = 2; assert other > from;
            int count = 1; | Runnable later = () -> Map.entry(1, 2).getKey();
            int count = 1; | new Object() {}; class Local {}
            """)
    void theBodyOfAMethodDoesNotCount(String old, String replacement) throws IOException {
        assertEquals(original, signaturesWith(old, replacement));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LIMIT = 3         | LIMIT = 4
            List<String> find | @Nullable List<String> find
            List<String> find | List<@Nullable String> find
            List<String> find | List<Object> find
            List<String> find | @Deprecated List<String> find
            String name)      | String title)
            String name)      | String name) throws Exception
            static class Cart | private static class Cart
            """)
    void whatACallerSeesCounts(String old, String replacement) throws IOException {
        assertNotEquals(original, signaturesWith(old, replacement));
    }
}
