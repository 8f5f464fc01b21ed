package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.support.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The user's `kubectl`, so that their logins and contexts apply.
///
/// @param context empty for the current one
/// @param namespace empty for that of the context
public record Kubectl(Optional<String> context, Optional<String> namespace) {
    /// A plug-in may let the user sign in with a browser first.
    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);

    private static final String RIGHTS = "a run needs create, get, patch and delete on jobs, get and list on pods, and"
            + " create and get on pods/exec; ask for these, or choose another --namespace";

    /// Fixes the current context, which the user may change for other work while the program runs.
    Kubectl pinned() throws InterruptedException {
        if (context.isPresent()) {
            return this;
        }
        Tool.Result current = Tool.run(List.of("kubectl", "config", "current-context"), "", ANSWER_MAX);
        return current.isSuccess() ? new Kubectl(Optional.of(current.output().strip()), namespace) : this;
    }

    Kubectl in(String other) {
        return new Kubectl(context, Optional.of(other));
    }

    List<String> command(String... words) {
        List<String> command = new ArrayList<>(List.of("kubectl"));
        context.ifPresent(it -> command.add("--context=" + it));
        namespace.ifPresent(it -> command.add("--namespace=" + it));
        command.addAll(List.of(words));
        return command;
    }

    /// A command that makes only short requests.
    List<String> request(String... words) {
        List<String> command = command(words);
        // In a pod, this option would keep kubectl from finding the pod's own account.
        context.ifPresent(_ -> command.add("--request-timeout=10s"));
        return command;
    }

    Tool.Result run(String input, String... words) throws InterruptedException {
        return Tool.run(request(words), input, ANSWER_MAX);
    }

    /// Runs a command that prints JSON.
    ///
    /// @throws LaunchException if it fails
    JsonObject json(String input, String... words) throws InterruptedException {
        Tool.Result result = run(input, words);
        if (!result.isSuccess()) {
            throw explain(result.exitCode(), result.errors());
        }
        return parse(result.output());
    }

    static JsonObject parse(String printed) {
        try {
            return JsonObject.parse(printed);
        } catch (IOException e) {
            throw LaunchException.ofScheduler(
                    "kubectl has printed something else than one object of JSON; try 'kubectl version -o json'");
        }
    }

    static boolean isNotFound(Tool.Result result) {
        return result.errors().contains("(NotFound)");
    }

    static LaunchException explain(int exitCode, String said) {
        if (exitCode == Tool.NOT_FOUND) {
            return LaunchException.ofScheduler("kubectl cannot be started (" + said + "); install it");
        }
        return remedy(said)
                .map(remedy -> LaunchException.ofScheduler("Kubernetes refuses the workers (" + said + "); " + remedy))
                .orElseGet(() -> LaunchException.ofSilentScheduler("kubectl has failed (" + lastError(said)
                        + "); 'kubectl get pods' must work, so check --context and your network"));
    }

    /// Empty for what may pass by itself.
    static Optional<String> remedy(String said) {
        if (said.contains("quota")) {
            return Optional.of(
                    "'kubectl describe quota' shows what is left; lower --cpus or --memory, or end other work");
        } else if (said.matches(".*(namespaces \"[^\"]*\" not found|context.* (not found|does not exist)).*")) {
            return Optional.of("name one that exists with --namespace and --context");
        } else if (said.matches(".* cannot \\w+ resource .*")) {
            return Optional.of(RIGHTS);
        } else if (said.matches(".*(Unauthorized|must be logged in|provide credentials|getting credentials).*")) {
            return Optional.of("log in, so that 'kubectl get pods' works");
        } else if (said.matches("(?i).*(forbidden|invalid|BadRequest|denied|error validating).*")
                && !said.contains("failed to download openapi")) {
            return Optional.of("give the pods what the cluster demands with --pod-template, --cpus or --memory");
        }
        return Optional.empty();
    }

    /// Without a server, kubectl logs each of its attempts before it says so.
    private static String lastError(String said) {
        return said.replaceFirst(".*(?=The connection to the server|Unable to connect to the server)", "");
    }
}
