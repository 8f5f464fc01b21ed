package dev.hypha.cli.internal.policy;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.security.Access;
import dev.hypha.security.AccessDetails;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.policy.Policy;
import dev.hypha.security.policy.PolicyException;
import dev.hypha.security.policy.PolicyFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The `policy test` command: checks one call against a policy.
@Command(
        name = "test",
        description = "Prints whether a policy would allow a call, and which rule decides.",
        footer = {
            "",
            "A call is allowed if everyone on whose behalf it is made is allowed: the first caller (--as), and"
                    + " the nodes that passed it on (--via).",
            "Exit code 0: allow; 1: deny; 2: wrong usage, or the policy cannot be read."
        })
final class PolicyTestCommand extends Subcommand {
    @Option(names = "--policy", paramLabel = "FILE", required = true, description = "The policy.")
    private Path policy = Path.of("");

    @Option(
            names = "--as",
            paramLabel = "IDENTITY",
            required = true,
            description = "The first caller, such as spiffe://shop/client/web.")
    private String as = "";

    @Option(
            names = "--via",
            paramLabel = "IDENTITY",
            description = "A node that passes the call on, such as spiffe://shop/node/worker-1; repeat for more.")
    private List<String> via = new ArrayList<>();

    @Option(
            names = "--function",
            paramLabel = "NAME",
            description = "The function, such as shop.Orders.total. Required unless there is --path.")
    private @Nullable String function;

    @Option(
            names = "--owner",
            paramLabel = "IDENTITY",
            description = "The owner of the work that is concerned, for rules with 'owners'.")
    private @Nullable String owner;

    @Option(
            names = "--signal",
            paramLabel = "NAME",
            description = "Asks about this signal or topic of the function's durable calls, instead of a call.")
    private @Nullable String signal;

    @Option(
            names = "--shows",
            paramLabel = "PART",
            description = "Asks about seeing the arguments or the result of the function's durable calls.")
    private @Nullable String shown;

    @Option(
            names = "--step-of",
            paramLabel = "NAME",
            description = "Asks about the call as a step of this workflow's function.")
    private @Nullable String workflow;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Asks whether a job may use this absolute path or URL, instead of a call.")
    private @Nullable String path;

    @Option(
            names = "--permission",
            paramLabel = "PERMISSION",
            description =
                    "call, cancel, drain, administer or read-state (default: the one needed to call the function).")
    private @Nullable String permission;

    @Option(names = "--node", paramLabel = "IDENTITY", description = "The called node. The policy may give it labels.")
    private @Nullable String node;

    @Option(
            names = "--node-label",
            paramLabel = "KEY=VALUE",
            description = "A label of the called node; repeat for more.")
    private Map<String, String> labels = new LinkedHashMap<>();

    PolicyTestCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    public Integer call() {
        if (function == null && path == null) {
            throw wrong("--function is missing; name the function that is called, such as shop.Orders.total");
        }
        String name = Objects.requireNonNullElse(function, Access.SOME_FUNCTION);
        AccessDetails details = details();
        Policy asked = read();
        Permission wanted = permission == null ? Permission.toCall(name) : permission(permission);
        Map<String, String> all = new LinkedHashMap<>(labels);
        if (node != null) {
            all.putAll(asked.nodeLabels().getOrDefault(identity("--node", node), Map.of()));
        }
        Access.Target target = new Access.Target(new NodeId("node"), all);
        List<Identity> callers = new ArrayList<>(List.of(identity("--as", as)));
        via.forEach(each -> callers.add(identity("--via", each)));
        List<String> lines = new ArrayList<>();
        boolean allowed = true;
        for (Identity each : callers) {
            Access access = new Access(wanted, each, name, target);
            Decision decision = asked.decide(access, details);
            allowed &= decision.allowed();
            lines.add("  " + each + (decision.allowed() ? " may " : " may not ") + details.wish(access) + ", "
                    + decision.because());
        }
        out().println(allowed ? "allow" : "deny");
        lines.forEach(out()::println);
        if (!allowed && asked.version() < Policy.VERSION && (signal != null || path != null)) {
            out().println("  The policy has no version, so where no rule denies this, a node only warns of it.");
        }
        return allowed ? OK : NOT_WELL;
    }

    private AccessDetails details() {
        AccessDetails details = AccessDetails.NONE;
        details = owner == null ? details : details.ownedBy(List.of(identity("--owner", owner)));
        details = signal == null ? details : details.withSignal(signal);
        details = shown == null ? details : details.showing(shown);
        details = workflow == null ? details : details.asStepOf(workflow);
        return path == null ? details : details.withPath(path);
    }

    private Policy read() {
        try {
            return PolicyFile.read(policy, err()::println);
        } catch (PolicyException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private Identity identity(String option, String uri) {
        if (uri.isBlank() || uri.indexOf(':') < 1) {
            throw wrong(option + " must be an identity such as spiffe://shop/client/web, was '" + uri + "'");
        }
        return new Identity(uri);
    }

    private Permission permission(String text) {
        for (Permission each : Permission.values()) {
            if (each.text().equals(text)) {
                return each;
            }
        }
        throw wrong("--permission must be call, cancel, drain, administer or read-state, was '" + text + "'");
    }
}
