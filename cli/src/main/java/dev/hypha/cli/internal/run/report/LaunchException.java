package dev.hypha.cli.internal.run.report;

/// Why a program or a worker cannot start. Its message is for the user, and has the remedy.
public final class LaunchException extends RuntimeException {
    private static final long serialVersionUID = 1;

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

    public static LaunchException ofPort(String problem) {
        return new LaunchException("HYP-LAUNCH-004 " + problem, false);
    }

    public static LaunchException ofAllWorkers(String problem) {
        return new LaunchException("HYP-LAUNCH-005 " + problem, false);
    }

    /// Whether trying again makes sense. Repeating a refused login could get the user locked out.
    public boolean mayPass() {
        return mayPass;
    }
}
