package dev.hypha.distribution;

import static dev.hypha.distribution.PipelineSamples.CLUSTERS;
import static dev.hypha.distribution.PipelineSamples.DISTINCT;
import static dev.hypha.distribution.PipelineSamples.K_MEANS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The samples with several steps, in one JVM and on workers of this machine. [HostsSuite] runs them on others.
class PipelineSamplesTest extends RunFixture {
    private PipelineSamples samples;
    private String libraries;

    @BeforeEach
    void writeInputs() throws IOException {
        samples = new PipelineSamples(folder);
        libraries = Stream.of(Programs.HOME.resolve("lib").toFile().listFiles())
                .map(String::valueOf)
                .filter(name -> name.endsWith(".jar"))
                .collect(Collectors.joining(":"));
    }

    @Test
    void bothAreRightInOneJvm() throws Exception {
        String[] arguments = {"-proc:full", "-d", folder + "/classes", "-cp", libraries, K_MEANS + "", DISTINCT + ""};
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));

        samples.assertCentresAreRight(java("KMeans", "in", CLUSTERS));
        samples.assertDistinctLinesAreRight(java("Distinct", "in", "out"));
    }

    @Test
    void kMeansIsRightOnWorkers() throws Exception {
        samples.assertCentresAreRight(run(K_MEANS, "in", CLUSTERS));
    }

    @Test
    void theDistinctLinesAreRightOnWorkers() throws Exception {
        samples.assertDistinctLinesAreRight(run(DISTINCT, "in", "out"));
    }

    private ChildJvm java(Object... words) throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin/java");
        ProcessBuilder builder = Programs.builder(List.of(join(words, java, "-cp", "classes:" + libraries)));
        builder.environment().put("JDK_JAVA_OPTIONS", String.join(" ", Programs.LEAN));
        return closeAtEnd(ChildJvm.start(builder.directory(folder.toFile())));
    }
}
