package dev.hypha.cli;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.graph.GraphException;
import dev.hypha.graph.JobWish;
import dev.hypha.rollout.RolloutException;
import dev.hypha.security.SecurityRefusal;
import dev.hypha.spi.internal.TypedPath;
import dev.hypha.stream.StreamException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// Runs the commands of `hypha`, except those that only try it out.
///
/// Exit codes: 0 done; 1 refused, failed, or a check found a problem; 2 wrong usage.
public final class Main {
    private static final int FAILED = 1;

    private Main() {}

    /// Runs one command, and ends the process with its exit code.
    ///
    /// @param arguments see `--help`
    public static void main(String[] arguments) {
        ClassPathCheck.atStart(List.of(arguments));
        int code;
        try {
            code = commandLine(Surroundings.ofThisProcess(), List.of(arguments)).execute(arguments);
        } finally {
            ClassPathCheck.print(); // a node that has failed before its log was set up, perhaps for these reasons
        }
        System.exit(code);
    }

    /// All commands.
    static CommandLine commandLine(Surroundings surroundings) {
        return commandLine(surroundings, List.of());
    }

    /// The commands that a command line can mean.
    ///
    /// @param words the command line; if there are none, all commands
    static CommandLine commandLine(Surroundings surroundings, List<String> words) {
        CommandLine all = new CommandTree(words)
                .add("ca", more -> authority(surroundings, more))
                .add("cert", more -> certificate(surroundings, more))
                .add("policy", more -> policy(surroundings, more))
                .add("job", more -> job(surroundings, more))
                .add("coordination", more -> CoordinationCommands.coordination(surroundings, more))
                .add("plan", more -> PlanCommands.all(surroundings, more))
                .add("lock", more -> CoordinationCommands.lock(surroundings, more))
                .add("register", more -> CoordinationCommands.register(surroundings, more))
                .add("topic", more -> CoordinationCommands.topic(surroundings, more))
                .add("node", more -> NodeCommands.all(surroundings, more))
                .add("task", more -> task(surroundings, more))
                .add(
                        "fn",
                        more -> new CommandTree(more)
                                .add("ls", _ -> new FunctionListCommand(surroundings))
                                .alias("list", "ls")
                                .below(new CommandLine(new Function())))
                .add("top", _ -> new TopCommand(surroundings))
                .add(
                        "console",
                        more -> new CommandTree(more)
                                .add("token", _ -> new ConsoleTokenCommand(surroundings))
                                .belowRunnable(new CommandLine(new ConsoleCommand(surroundings))))
                .below(new CommandLine(new Hypha()))
                .registerConverter(Path.class, text -> path(text, surroundings))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowSubcommandsAsOptionParameters(true) // a cluster may have the name of a command
                .setUsageHelpAutoWidth(true);
        all.setParameterExceptionHandler((wrong, _) -> {
            CommandLine command = wrong.getCommandLine();
            command.getErr().println("hypha: " + wrong.getMessage());
            command.getErr().println("'" + command.getCommandSpec().qualifiedName() + " --help' shows the usage.");
            return CommandLine.ExitCode.USAGE;
        });
        return all.setExecutionExceptionHandler((failure, command, _) -> {
            if (failure instanceof SecurityRefusal
                    || failure instanceof GraphException
                    || failure instanceof CoordinationException
                    || failure instanceof RolloutException) {
                command.getErr().println("hypha: " + failure.getMessage());
                return FAILED;
            }
            if (failure instanceof StreamException refusal) { // it may quote events
                command.getErr().println("hypha: " + DisplayText.line(refusal.getMessage()));
                return FAILED;
            }
            throw failure;
        });
    }

    private static CommandLine authority(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("init", _ -> new InitCommand(surroundings))
                .add("issue", _ -> new IssueCommand(surroundings))
                .add("csr", _ -> new CsrCommand(surroundings))
                .add("sign", _ -> new SignCommand(surroundings))
                .add("revoke", _ -> new RevokeCommand(surroundings))
                .add("crl", _ -> new CrlCommand(surroundings))
                .add("show", _ -> new ShowCommand(surroundings))
                .add("token", _ -> new TokenCommand(surroundings))
                .add("serve", _ -> new ServeCommand(surroundings))
                .below(new CommandLine(new Authority()));
    }

    private static CommandLine certificate(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("status", _ -> new StatusCommand(surroundings))
                .add("join", _ -> new JoinCommand(surroundings))
                .add("renew", _ -> new RenewCommand(surroundings))
                .add("trust", _ -> new TrustCommand(surroundings))
                .below(new CommandLine(new Certificate()));
    }

    private static CommandLine policy(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("test", _ -> new PolicyTestCommand(surroundings))
                .add("check", _ -> new PolicyCheckCommand(surroundings))
                .add("starter", _ -> new PolicyStarterCommand(surroundings))
                .below(new CommandLine(new PolicyGroup()));
    }

    private static CommandLine job(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("submit", _ -> new JobSubmitCommand(surroundings))
                .add("ls", _ -> new JobListCommand(surroundings))
                .add("status", _ -> new JobStatusCommand(surroundings))
                .add("explain", _ -> new JobExplainCommand(surroundings))
                .add("logs", _ -> new JobLogsCommand(surroundings))
                .add("workers", _ -> new JobWorkersCommand(surroundings))
                .add("master", _ -> new JobMasterCommand(surroundings))
                .add("pause", _ -> wish(surroundings, JobWish.PAUSE))
                .add("resume", _ -> wish(surroundings, JobWish.RESUME))
                .add("cancel", _ -> wish(surroundings, JobWish.CANCEL))
                .add("savepoint", _ -> new JobSavepointCommand(surroundings))
                .below(new CommandLine(new Job()));
    }

    private static CommandLine task(Surroundings surroundings, List<String> words) {
        return new CommandTree(words)
                .add("ls", _ -> new TaskListCommand(surroundings))
                .alias("list", "ls")
                .add("describe", _ -> new TaskDescribeCommand(surroundings))
                .add("explain", _ -> new TaskExplainCommand(surroundings))
                .add("stack", _ -> new TaskStackCommand(surroundings))
                .add("logs", _ -> new TaskLogsCommand(surroundings))
                .add("cancel", _ -> new TaskCancelCommand(surroundings))
                .below(new CommandLine(new Task()));
    }

    @Command(name = "hypha", description = "Commands for people who run clusters.")
    private static final class Hypha extends Help {}

    @Command(
            name = "ca",
            description = "Manages a certificate authority for one cluster, in a folder.",
            footer = {
                "",
                "First steps:",
                "  hypha ca init            makes an authority in ./hypha-ca",
                "  hypha ca issue worker-1  gives the node worker-1 a key and a certificate, in ./worker-1"
            })
    private static final class Authority extends Help {}

    @Command(name = "cert", description = "Manages a node's or a client's own certificate.")
    private static final class Certificate extends Help {}

    @Command(name = "job", description = "Runs and manages graph jobs and streams on a cluster.")
    private static final class Job extends Help {}

    @Command(name = "task", description = "Shows and cancels the tasks that run or wait on the nodes of a cluster.")
    private static final class Task extends Help {}

    @Command(name = "fn", description = "Lists the functions of a cluster's nodes.")
    private static final class Function extends Help {}

    @Command(
            name = "policy",
            description =
                    "Writes, checks and tests policies, which say who may do what on" + " the nodes of a cluster.")
    private static final class PolicyGroup extends Help {}

    /// No shell expands `--dir=~/ca`, or the arguments in the files of containers and services.
    private static Path path(String text, Surroundings surroundings) {
        try {
            return TypedPath.expand(text, surroundings.environment());
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException("'" + text + "': " + e.getMessage());
        }
    }

    private static CommandLine wish(Surroundings surroundings, JobWish wish) {
        CommandLine made = new CommandLine(
                wish == JobWish.RESUME ? new JobResumeCommand(surroundings) : new JobWishCommand(surroundings, wish));
        made.getCommandSpec().usageMessage().description(JobWishCommand.description(wish));
        return made;
    }
}
