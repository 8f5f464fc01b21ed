package dev.hypha.cli.internal.ledger;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Proposal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// A command that ends by printing one proposal. It exits with 1 if that has been refused.
abstract class ProposalCommand extends LedgerCommand {
    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "Wait so long for the decision; exit with 1 unless it is committed.")
    private Optional<String> wait = Optional.empty();

    /// A proposal in JSON.
    ///
    /// @param kind such as `change-roster`
    record Row(
            long id,
            String author,
            Proposal.Status status,
            String kind,
            String summary,
            Motion motion,
            List<String> approvals,
            List<String> rejections,
            String reason) {
        static Row of(Proposal it) {
            String kind = DisplayText.title(it.motion().getClass().getSimpleName())
                    .strip()
                    .replace(' ', '-');
            return new Row(
                    it.id(),
                    it.author(),
                    it.status(),
                    kind,
                    it.motion().describe(),
                    it.motion(),
                    it.approvals(),
                    it.rejections(),
                    it.reason());
        }
    }

    ProposalCommand(Surroundings surroundings) {
        super(surroundings);
    }

    abstract Proposal proposal(Ledger ledger) throws InterruptedException;

    @Override
    final int run(Ledger ledger) throws InterruptedException {
        Optional<Duration> time = wait.map(ClientOptions::duration);
        Proposal first = proposal(ledger);
        if (time.isPresent() && first.open()) {
            err().println("proposal " + first.id() + " is " + DisplayText.lower(first.status())
                    + "; waiting for its end");
        }
        Proposal last = time.isPresent() ? ledger.await(first.id(), time.get()) : first;
        print(Row.of(last), () -> {
            out().println("proposal " + last.id() + " of " + last.author() + " is " + DisplayText.lower(last.status())
                    + (last.reason().isEmpty() ? "" : ": " + DisplayText.line(last.reason())));
            last.motion().describe().lines().forEach(line -> out().println("  " + DisplayText.line(line)));
            out().println("approved by " + DisplayText.plain(last.approvals())
                    + (last.rejections().isEmpty() ? "" : "; rejected by " + DisplayText.plain(last.rejections())));
        });
        boolean isHopeless =
                last.status() == Proposal.Status.REJECTED && last.rejections().isEmpty();
        return (time.isPresent()
                        ? last.status() == Proposal.Status.COMMITTED
                        : last.status() != Proposal.Status.REFUSED && !isHopeless)
                ? OK
                : NOT_WELL;
    }
}
