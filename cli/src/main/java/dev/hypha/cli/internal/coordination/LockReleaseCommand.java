package dev.hypha.cli.internal.coordination;

import dev.hypha.cli.internal.support.CoordinationCommand;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.LockInfo;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `hypha lock release`.
@Command(
        name = "release",
        description = "Takes a lock away from its holder, and gives it to the next waiter.",
        footer = {
            "",
            "Writes with the old token are refused at once. The holder learns of it at its next renewal, so work that no token protects may overlap.",
            "",
            "Exit code 0: released; 1: it is free, or has another token; 2: wrong usage."
        })
final class LockReleaseCommand extends CoordinationCommand {
    @Parameters(paramLabel = "LOCK", description = "Its name, as 'hypha lock ls' shows it.")
    private String name = "";

    @Option(
            names = "--token",
            paramLabel = "N",
            description = "Only if its holder has this token, so that a later one is not hit.")
    private Optional<Long> token = Optional.empty();

    LockReleaseCommand(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected int run(Coordination coordination) throws InterruptedException {
        String shown = DisplayText.line(name);
        LockInfo lock = coordination
                .lockInfo(name)
                .orElseThrow(() -> new IllegalStateException(
                        "HYP-COORD-003 the lock '" + shown + "' is free; 'hypha lock ls' lists those that are taken"));
        long meant = token.orElse(lock.token());
        if (!coordination.forceRelease(name, meant)) {
            throw new IllegalStateException("HYP-COORD-003 the lock '" + shown + "' is not held with token " + meant
                    + "; 'hypha lock ls' shows its holder");
        }
        print(
                Map.of("released", name, "token", meant, "holder", lock.holder().node()),
                () -> out().println("released; " + lock.holder().node() + " held it with token " + meant));
        return OK;
    }
}
