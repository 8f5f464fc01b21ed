package dev.hypha.samples.workers;

/// Sets how much of the runtime's own log the samples show. Workers, whose output is only shown if one fails, log as
/// `hypha node` does.
public final class QuietLog {
    private static final String CONFIGURATION = "logback.configurationFile";
    /// The property that `logback-quiet.xml` reads.
    private static final String LEVEL = "hypha.samples.log";

    private QuietLog() {}

    /// Shows warnings and errors.
    public static void warnings() {
        use("warn");
    }

    /// Shows errors only: if nodes are lost on purpose, warnings about it are not needed.
    public static void errors() {
        use("error");
    }

    /// Sets the level of a worker if `hypha node` is not on its class path. Logback would otherwise log everything.
    public static void ofWorker() {
        if (QuietLog.class.getResource("/dev/hypha/cli/Main.class") == null) {
            use("info");
        }
    }

    /// Sets the level, unless the user has set one. To be called before anything is logged.
    private static void use(String level) {
        if (System.getProperty(CONFIGURATION) == null) {
            System.setProperty(CONFIGURATION, "dev/hypha/samples/logback-quiet.xml");
            System.setProperty(LEVEL, level);
        }
    }
}
