package dev.hypha.system;

import dev.hypha.cli.Main;
import dev.hypha.samples.workers.Program;
import dev.hypha.testkit.internal.Checkout;
import java.util.List;

/// The way of these tests to the module `cli`. After an edit there, `.ci/run` runs only those again that have come
/// here.
public final class Commands {
    private Commands() {}

    /// The words that start `hypha` with some arguments. More can be added.
    public static List<String> hypha(String... arguments) {
        var _ = Checkout.file("cli/target");
        return Program.of(Main.class).command(arguments);
    }

    /// Tells the gate that the running test depends on the setup of the log, which Logback finds by itself in every
    /// JVM.
    static void useLogSetup() {
        var _ = Checkout.rootFor(
                "cli/src/main/java/dev/hypha/cli/LogSetup.java",
                "cli/src/main/java/dev/hypha/cli/internal/support/DefaultLog.java",
                "cli/src/main/resources/META-INF/services");
    }
}
