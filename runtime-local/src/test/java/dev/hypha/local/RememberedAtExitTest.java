package dev.hypha.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.JoinScope;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class RememberedAtExitTest {
    @DistributedFunction(idempotent = true)
    static int square(int number) {
        return number * number;
    }

    /// Ends the JVM inside its scope, with calls just before that and in a shutdown hook.
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            try (LocalRuntime runtime = LocalRuntime.builder().start();
                    JoinScope<Integer> scope = runtime.<Integer>scope().remember(Path.of(arguments[0]))) {
                squares(scope, 0, 10);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    squares(scope, 10, 20);
                    System.out.println("remembered " + scope.remembered());
                }));
                System.exit(3);
            }
        }

        private static void squares(JoinScope<Integer> scope, int from, int to) {
            try {
                for (int number = from; number < to; number++) {
                    var _ = scope.spawn(RememberedAtExitTestCalls.square(number))
                            .join();
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @DistributedFunction(idempotent = true)
    static int convert(int number) throws IOException, InterruptedException {
        TaskContext.current().run("true");
        return number;
    }

    /// Gets one result long before its JVM ends, and one while it does.
    static final class Converting {
        private Converting() {}

        public static void main(String[] arguments) throws Exception {
            try (LocalRuntime runtime = LocalRuntime.builder().start();
                    JoinScope<Integer> scope = runtime.<Integer>scope().remember(Path.of(arguments[0]))) {
                var _ = scope.spawn(RememberedAtExitTestCalls.convert(1)).join();
                Thread.sleep(600); // longer than a signal may take to reach the JVM
                FutureTask<Boolean> last = new FutureTask<>(() -> {
                    var _ = scope.spawn(RememberedAtExitTestCalls.convert(2)).join();
                    System.out.println("remembered " + scope.remembered());
                    return true;
                });
                Runtime.getRuntime().addShutdownHook(new Thread(last));
                System.exit(3);
            }
        }
    }

    /// Ctrl-C reaches the programs too, and they may still end with 0.
    @Test
    void whatAProgramHasMadeWhileTheJvmEndedIsNotRemembered(@TempDir Path folder) throws Exception {
        for (String remembered : List.of("0", "1")) {
            try (ChildJvm program =
                    JvmCommand.of(Converting.class, folder.toString()).start()) {
                assertEquals(remembered, program.awaitGroup("remembered (\\d+)"));
                program.endsWith(3);
            }
        }
    }

    @Test
    void aJvmThatEndsInsideAScopeStoresAllResultsThatItHasSeen(@TempDir Path folder) throws Exception {
        for (String remembered : List.of("0", "20")) {
            try (ChildJvm program =
                    JvmCommand.of(Program.class, folder.toString()).start()) {
                assertEquals(remembered, program.awaitGroup("remembered (\\d+)"));
                program.endsWith(3);
            }
        }
    }
}
