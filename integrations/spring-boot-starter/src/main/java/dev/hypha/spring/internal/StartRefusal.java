package dev.hypha.spring.internal;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.util.StringUtils;

/// A reason why the node cannot start, with its remedy.
final class StartRefusal extends IllegalStateException {
    private final String problem;
    private final String remedy;

    StartRefusal(String problem, String remedy) {
        super(problem + "; " + remedy);
        this.problem = problem;
        this.remedy = remedy;
    }

    FailureAnalysis analysis() {
        return new FailureAnalysis(problem, StringUtils.capitalize(remedy) + ".", this);
    }
}
