package dev.hypha.discovery;

/// Reports that one attempt has failed. The next one may succeed.
final class DiscoveryFailedException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient DiscoveryProblem problem;

    DiscoveryFailedException(DiscoveryProblem problem) {
        super(problem.toString());
        this.problem = problem;
    }

    DiscoveryProblem problem() {
        return problem;
    }
}
