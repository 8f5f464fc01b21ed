package dev.hypha.cli.internal.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.classpath.FunctionsLoader;
import dev.hypha.cli.internal.run.report.Messages;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;
import jdk.jshell.spi.ExecutionControlProvider;
import org.junit.jupiter.api.Test;

class ProgramJvmTest {
    @Test
    void aProgramFindsTheEnginesOfJShell() throws IOException {
        try (FunctionsLoader program = new FunctionsLoader(List.of(), List.of())) {
            new ProgramJvm(new Messages(System.err)).showToolsTo(program);

            assertTrue(ServiceLoader.load(ExecutionControlProvider.class, program).stream()
                    .anyMatch(each -> each.get().name().equals("local")));
        }
    }
}
