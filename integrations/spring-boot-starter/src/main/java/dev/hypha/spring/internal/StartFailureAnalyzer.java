package dev.hypha.spring.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/// Lets Boot print Hypha's reason for a failed start instead of a stack trace.
final class StartFailureAnalyzer implements FailureAnalyzer {
    /// Other codes come from the application's own code, whose stack trace the user needs.
    private static final Pattern CODE = Pattern.compile("HYP-(CONF|NET|SEC)-\\d{3}|HYP-RUN-003");

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartRefusal refusal) {
                return refusal.analysis();
            }
            String message = String.valueOf(cause.getMessage());
            Matcher code = CODE.matcher(message);
            if (code.lookingAt()) {
                return new FailureAnalysis(
                        message,
                        "Check the properties below 'hypha'. Hypha's docs/errors/" + code.group() + ".md says more.",
                        cause);
            }
        }
        return null;
    }
}
