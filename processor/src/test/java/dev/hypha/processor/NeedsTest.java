package dev.hypha.processor;

import static com.google.testing.compile.CompilationSubject.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.testing.compile.Compilation;
import dev.hypha.Call;
import dev.hypha.CallOptions;
import dev.hypha.Placement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// What a function declares to need reaches its calls.
final class NeedsTest {
    private static final String LIMIT = "hypha.max-per-node/shop.Functions.f";

    private static Call<?> declared;
    private static Call<?> plain;

    @BeforeAll
    static void compile() throws ReflectiveOperationException {
        declared = call("processors = 2, memory = \"2.5GB\", maxPerNode = 3");
        plain = call("");
    }

    private static Call<?> call(String needs) throws ReflectiveOperationException {
        Compilation compilation =
                Sources.compile(Sources.functions("@DistributedFunction(" + needs + ") static void f() {}"));
        assertThat(compilation).succeededWithoutWarnings();
        Method factory =
                Sources.load(compilation).loadClass("shop.FunctionsCalls").getDeclaredMethod("f");
        factory.setAccessible(true);
        return (Call<?>) factory.invoke(null);
    }

    private static Map<String, Long> resources(Call<?> call) {
        return call.placement().rules().resources();
    }

    @Test
    void needsBecomeResourcesAndLeaveTheIdAlone() {
        assertEquals(Map.of("hypha.processors", 2L, "hypha.memory", 2_560L << 20, LIMIT, 3L), resources(declared));
        assertEquals(plain.function().id(), declared.function().id());
    }

    @Test
    void callsWithoutNeedsKeepTheSharedDefaults() {
        assertSame(CallOptions.DEFAULT, plain.options());
        assertSame(Placement.ANY, plain.on(Placement.ANY).placement());
    }

    @Test
    void aNewPlacementReplacesOtherResourcesButNotTheNeeds() {
        Call<?> call = declared.on(Placement.ANY.requiring("gpu", 1))
                .memory("64 kib")
                .maxPerNode(9)
                .in("shop")
                .on(declared.placement().requiring("db", 1).requiring("hypha.max-per-node/other", 1));
        assertEquals(Map.of("hypha.processors", 2L, "hypha.memory", 65_536L, LIMIT, 9L, "db", 1L), resources(call));
    }

    @Test
    void aCallRefusesBadValues() {
        assertThrows(IllegalArgumentException.class, () -> plain.processors(0));
        assertThrows(IllegalArgumentException.class, () -> plain.maxPerNode(-1));
        for (String size : List.of("", "500", "0MB", "-1MB", "1,5GB", "5 parsecs", "99999999999TB")) {
            assertThrows(IllegalArgumentException.class, () -> plain.memory(size), size);
        }
    }

    @Test
    void badValuesAreCompileErrors() {
        Compilation compilation = Sources.compile(Sources.functions(
                "@DistributedFunction(processors = -1, memory = \"500\", maxPerNode = 0) static void f() {}"));
        assertThat(compilation).hadErrorContaining("processors of function f must be at least 1, was -1");
        assertThat(compilation).hadErrorContaining("memory of function f must be a positive size with a unit");
        assertThat(compilation).hadErrorContaining("maxPerNode of function f must be at least 1, was 0");
    }

    @Test
    void aTimeLimitReachesTheCallAndLeavesTheIdAlone() throws ReflectiveOperationException {
        Call<?> limited = call("timeLimit = \"1m30s\"");
        assertEquals(Optional.of(Duration.ofSeconds(90)), limited.timeLimit());
        assertEquals(plain.function().id(), limited.function().id());
        assertThrows(IllegalArgumentException.class, () -> plain.timeLimit(Duration.ZERO));
        for (String bad : List.of("0s", "30")) {
            assertThat(Sources.compile(
                            Sources.functions("@DistributedFunction(timeLimit = \"" + bad + "\") static void f() {}")))
                    .hadErrorContaining("such as 30s, was '" + bad + "'");
        }
    }

    @Test
    void aFunctionOnTheEventLoopHasNoPooledThreads() {
        assertThat(Sources.compile(Sources.functions("@DistributedFunction(nonBlocking = true,"
                        + " threads = dev.hypha.annotations.Threads.POOLED) static void f() {}")))
                .hadErrorContaining("drop one of them");
    }
}
