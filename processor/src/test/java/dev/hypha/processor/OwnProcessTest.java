package dev.hypha.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnProcessTest {
    private static FunctionDescriptor<?, ?> function(String annotation) throws ReflectiveOperationException {
        Compilation compilation = Sources.compile(annotation
                + "\nfinal class Ocr<T> { @DistributedFunction int inOwnProcess(String text) { return 1; } }");
        assertThat(compilation).succeededWithoutWarnings();
        return ((Catalogue) Sources.load(compilation)
                        .loadClass("shop.OcrCatalogue")
                        .getConstructor()
                        .newInstance())
                .functions()
                .getFirst();
    }

    @Test
    void itAddsNeedsAndLeavesTheIdAlone() throws ReflectiveOperationException {
        FunctionDescriptor<?, ?> isolated = function("@OwnProcess(memory = \"1GB\")");
        assertEquals(function("").id(), isolated.id());
        assertEquals(
                Map.of("hypha.processors", 1L, "hypha.process-memory", 1L << 30),
                isolated.callOptions().placement().rules().resources());
        assertNull(isolated.receiverType());
        String refusal = assertThrows(IllegalStateException.class, () -> isolated.invoke(null, null))
                .getMessage();
        assertTrue(refusal.contains("add dev.hypha:processes"), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            memory = "600"        | @DistributedFunction void f() {}                     | with a unit
            memory = "64MB"       | @DistributedFunction void f() {}                     | at least 128 MB
            calls = 0             | @DistributedFunction void f() {}                     | at least 1, was 0
            children = 0          | @DistributedFunction void f() {}                     | children must be at least 1
            environment = "OMP"   | @DistributedFunction void f() {}                     | must be NAME=value
            javaOptions = "Xmx1g" | @DistributedFunction void f() {}                     | must begin with
            ''                    | @DistributedFunction(nonBlocking = true) void f() {} | drop nonBlocking
            ''                    | Ocr(String bean) {} @DistributedFunction void f() {} | no beans
            ''                    | void f() {}                                          | no @DistributedFunction
            """)
    void whatCannotWorkIsACompileError(String values, String members, String error) {
        assertThat(Sources.compile("@OwnProcess(" + values + ")\nfinal class Ocr {" + members + "}"))
                .hadErrorContaining(error);
    }
}
