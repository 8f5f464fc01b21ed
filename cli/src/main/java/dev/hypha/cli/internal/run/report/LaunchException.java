package dev.hypha.cli.internal.run.report;

/// Why a program or a worker cannot start. Its message is for the user, and has the remedy.
public final class LaunchException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final String OF_SCHEDULER = "HYP-LAUNCH-008 ";

    private final boolean mayPass;

    private LaunchException(String message, boolean mayPass) {
        super(message);
        this.mayPass = mayPass;
    }

    public static LaunchException ofProgram(String problem) {
        return new LaunchException("HYP-LAUNCH-001 " + problem, false);
    }

    public static LaunchException ofSilentHost(String problem) {
        return new LaunchException("HYP-LAUNCH-002 " + problem, true);
    }

    public static LaunchException ofLogin(String problem) {
        return new LaunchException("HYP-LAUNCH-002 " + problem, false);
    }

    public static LaunchException ofWorker(String problem) {
        return new LaunchException("HYP-LAUNCH-003 " + problem, false);
    }

    public static LaunchException ofAllWorkers(String problem) {
        return new LaunchException("HYP-LAUNCH-005 " + problem, false);
    }

    public static LaunchException ofScheduler(String problem) {
        return new LaunchException(OF_SCHEDULER + problem, false);
    }

    public static LaunchException ofSilentScheduler(String problem) {
        return new LaunchException(OF_SCHEDULER + problem, true);
    }

    public static LaunchException ofDetachedRun(String problem) {
        return new LaunchException("HYP-LAUNCH-011 " + problem, false);
    }

    /// The same, with the name of its host in front.
    public LaunchException on(String host) {
        return new LaunchException(host + ": " + getMessage(), mayPass);
    }

    /// One that another JVM has reported.
    public static LaunchException reported(String message) {
        return new LaunchException(message, false);
    }

    /// The same, but not worth another attempt.
    public static LaunchException finalOf(LaunchException problem) {
        return new LaunchException(String.valueOf(problem.getMessage()), false);
    }

    /// Whether each host would report the same.
    public boolean concernsAllHosts() {
        return String.valueOf(getMessage()).startsWith(OF_SCHEDULER);
    }

    /// Whether trying again makes sense. Repeating a refused login could get the user locked out.
    public boolean mayPass() {
        return mayPass;
    }
}
