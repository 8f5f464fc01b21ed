package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Call;
import dev.hypha.core.internal.bridge.CodeHashes;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What counts as a change of a function for a library that stores its runs.
class CodeHashesTest {
    private static final String JOB = """
            public class Job implements Function<String, Call<String>> {
                static String limit;
                static int turns() { return 50; }
                @F static String step() { return "charge " + System.nanoTime(); }
                @F static String workflow() { return turns() + limit + JobCalls.step(); }
                public Call<String> apply(String configured) { limit = configured; return JobCalls.workflow(); }
            }""";

    @TempDir
    Path folder;

    private String rules = "package com.acme; class Rules {}";

    private CodeHashes hashes(String source, String limit) throws Exception {
        ClassLoader former = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = CompiledProgram.load(
                CompiledProgram.compile(folder, Map.of("Job.java", source, "Rules.java", rules)))) {
            Thread.currentThread().setContextClassLoader(loader);
            @SuppressWarnings("unchecked") // see JOB
            var job = (Function<String, Call<String>>)
                    loader.loadClass("Job").getConstructor().newInstance();
            try (LocalRuntime runtime = LocalRuntime.start()) {
                return NodeBridge.of(runtime)
                        .calls()
                        .watchCode(job.apply(limit).function())
                        .get();
            }
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
    }

    @Test
    void itsOwnCodeCountsAndThatOfTheFunctionsThatItCallsDoesNot() throws Exception {
        CodeHashes first = hashes(JOB, "100");

        assertEquals(first, hashes(JOB.replace("charge", "pay"), "100"));
        assertNotEquals(first.code(), hashes(JOB.replace("50", "20"), "100").code());
    }

    @Test
    void staticFieldsAreNotedButNotRead() throws Exception {
        assertTrue(hashes(JOB, "100").readsStatics());
        assertEquals(hashes(JOB, "100"), hashes(JOB, "500"));
        assertFalse(
                hashes(JOB.replace("turns() + limit", "turns() + \"\""), "100").readsStatics());

        String early = JOB.replace("turns() + limit", "Rules.name").replace("static String limit;", """
                static String limit;
                static class Rules {
                    static String name = String.valueOf(1 / Integer.parseInt("0"));
                    static void rename(String to) { name = to; }
                }""");
        assertNotEquals(CodeHashes.UNKNOWN, hashes(early, "100"));
    }

    @Test
    void aStepDoesNotCountAlsoIfALibraryCouldCallItsObject() throws Exception {
        String job = JOB.replace("@F static String step", "@F String step")
                .replace("turns() + limit", "turns() + limit + new Job()");

        assertEquals(hashes(job, "100"), hashes(job.replace("charge", "pay"), "100"));
    }

    @Test
    void aClassOfAnotherDomainCountsIfItIsInTheSameArchive() throws Exception {
        String job = JOB.replace("50", "com.acme.Rules.turns()");
        rules = "package com.acme; public class Rules { public static int turns() { return 50; } }";
        CodeHashes first = hashes(job, "100");

        rules = rules.replace("50", "20");

        assertNotEquals(first.code(), hashes(job, "100").code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"System.currentTimeMillis()", "new java.io.File(limit).length()"})
    void whatItReadsDoesNotCountIfItAlsoReadsTheClockOrData(String reading) throws Exception {
        String timed = JOB.replace("50", "(int) " + reading);

        assertEquals(hashes(timed, "100"), hashes(timed, "500"));
    }
}
