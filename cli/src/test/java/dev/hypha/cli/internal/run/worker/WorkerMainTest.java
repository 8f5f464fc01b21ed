package dev.hypha.cli.internal.run.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkerMainTest {
    /// A JVM says nothing about a compile command for a method that its JDK does not have.
    @Test
    void theCiphersThatAreCompiledEarlyExist() throws ClassNotFoundException {
        List<String> methods = WorkerMain.forProcessors(2, List.of()).stream()
                .filter(each -> each.contains("::"))
                .map(each -> each.split(",", -1)[1])
                .toList();

        assertEquals(2, methods.size());
        for (String each : methods) {
            String[] names = each.split("::", -1);
            assertTrue(
                    Stream.of(Class.forName(names[0]).getDeclaredMethods())
                            .anyMatch(method -> method.getName().equals(names[1])),
                    each);
        }
    }
}
