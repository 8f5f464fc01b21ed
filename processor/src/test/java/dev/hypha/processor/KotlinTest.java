package dev.hypha.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;

import com.google.testing.compile.Compilation;
import com.google.testing.compile.Compiler;
import com.google.testing.compile.JavaFileObjects;
import org.junit.jupiter.api.Test;

/// What the processor is given for a program in Kotlin: stubs in Java.
final class KotlinTest {
    /// `fun area(shapes: Box<Shape>)` has a wildcard in Java that its developer has not written.
    @Test
    void aWildcardOfKotlinIsToldWithWhatHelpsThere() {
        String metadata = "package kotlin; public @interface Metadata {}";
        String functions = """
                @kotlin.Metadata final class Functions {
                    sealed interface Shape { record Dot() implements Shape {} }
                    record Box<T>(T content) {}
                    @DistributedFunction static int area(Box<? extends Shape> shapes) { return 0; }
                }
                """;
        Compilation compilation = Compiler.javac()
                .withProcessors(new DistributedFunctionProcessor())
                .compile(JavaFileObjects.forSourceString("kotlin.Metadata", metadata), Sources.file(functions));
        assertThat(compilation).hadErrorContaining("annotate the function with @JvmSuppressWildcards");
    }
}
