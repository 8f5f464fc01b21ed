package dev.hypha.cli;

import dev.hypha.cli.internal.alert.AlertGroup;
import dev.hypha.cli.internal.ca.CaGroup;
import dev.hypha.cli.internal.cert.CertGroup;
import dev.hypha.cli.internal.classpath.ClassPathCheck;
import dev.hypha.cli.internal.console.ConsoleGroup;
import dev.hypha.cli.internal.coordination.CoordinationGroup;
import dev.hypha.cli.internal.durable.DurableGroup;
import dev.hypha.cli.internal.job.JobGroup;
import dev.hypha.cli.internal.ledger.LedgerGroup;
import dev.hypha.cli.internal.node.NodeGroup;
import dev.hypha.cli.internal.plan.PlanGroup;
import dev.hypha.cli.internal.policy.PolicyGroup;
import dev.hypha.cli.internal.run.RunGroup;
import dev.hypha.cli.internal.runs.RunsGroup;
import dev.hypha.cli.internal.sql.SqlGroup;
import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.RootCommand;
import dev.hypha.cli.internal.support.SmallArchive;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cli.internal.task.TaskGroup;
import dev.hypha.cli.internal.unit.UnitGroup;
import dev.hypha.cli.internal.value.ValueGroup;
import java.util.List;
import picocli.CommandLine;

/// Runs the commands of `hypha`, except those that only try it out.
///
/// Exit codes: 0 done; 1 refused, failed, or a check found a problem; 2 wrong usage.
public final class Main {
    /// In the order of the help. After a change, `HelpPagesTest` says how to update the launchers.
    static final List<CommandGroup> GROUPS =
            SmallArchive.isInUse() ? List.of(new RunGroup(), new RunsGroup()) : allGroups();

    private Main() {}

    private static List<CommandGroup> allGroups() {
        return List.of(
                new RunGroup(),
                new RunsGroup(),
                new NodeGroup(() -> LogSetup.LOG),
                new TaskGroup(),
                new SqlGroup(),
                new ConsoleGroup(),
                new AlertGroup(),
                new CaGroup(),
                new CertGroup(),
                new PolicyGroup(),
                new DurableGroup(),
                new ValueGroup(),
                new UnitGroup(),
                new JobGroup(),
                new PlanGroup(),
                new CoordinationGroup(),
                new LedgerGroup());
    }

    /// Runs one command, and ends the process with its exit code.
    ///
    /// @param arguments see `--help`
    public static void main(String[] arguments) {
        if (SmallArchive.isInUse() && arguments.length > 0 && !arguments[0].matches("runs?|-.*")) {
            System.err.println("hypha: " + SmallArchive.lacks("the command '" + arguments[0] + "'"));
            System.exit(CommandLine.ExitCode.USAGE);
        }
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
        return RootCommand.of(GROUPS, surroundings, words);
    }
}
