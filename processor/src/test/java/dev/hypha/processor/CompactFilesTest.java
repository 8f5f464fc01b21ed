package dev.hypha.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.Compiler;
import com.google.testing.compile.JavaFileObjects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactFilesTest {
    private static Compilation compile(String source) {
        return Compiler.javac()
                .withProcessors(new DistributedFunctionProcessor())
                .compile(JavaFileObjects.forSourceString("Hello", "import dev.hypha.annotations.*;\n" + source));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@DistributedFunction static int count(List<String> all) { return all.size(); }",
                "static class Inner { @DistributedFunction static void run() {} }",
                "@WireType record Point(int x) {}"
            })
    void theErrorSaysToDeclareAClassAndThatCompiles(String member) {
        String members = member + " void main() {}";
        assertThat(compile(members)).hadErrorContainingMatch("compact source file.*declare a class.*class Hello");
        assertThat(compile("import module java.base; class Hello {" + members + "}"))
                .succeeded();
    }

    @Test
    void oneWithoutFunctionsCompiles() {
        assertThat(compile("@org.jspecify.annotations.NullMarked void main() {}"))
                .succeeded();
    }
}
