package dev.hypha.ledger.internal.member;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.internal.state.Action;
import dev.hypha.security.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// What a member offers to its own cluster. There is a function for each right, so that a policy can tell them apart.
final class MemberFunctions {
    private static final Duration TIME_MAX = Duration.ofMinutes(10);

    enum Right {
        STATUS,
        READ,
        WRITE,
        GOVERN
    }

    private MemberFunctions() {}

    @DistributedFunction(name = LedgerLibrary.STATUS)
    static byte[] status(String ledger, byte[] question) throws InterruptedException {
        return answer(ledger, question, Right.STATUS);
    }

    @DistributedFunction(name = LedgerLibrary.READ)
    static byte[] read(String ledger, byte[] question) throws InterruptedException {
        return answer(ledger, question, Right.READ);
    }

    @DistributedFunction(name = LedgerLibrary.WRITE)
    static byte[] write(String ledger, byte[] question) throws InterruptedException {
        return answer(ledger, question, Right.WRITE);
    }

    @DistributedFunction(name = LedgerLibrary.GOVERN)
    static byte[] govern(String ledger, byte[] question) throws InterruptedException {
        return answer(ledger, question, Right.GOVERN);
    }

    static Right rightFor(Question question) {
        if (question instanceof Question.Act act) {
            return act.action() instanceof Action.Operate ? Right.WRITE : Right.GOVERN;
        }
        return question instanceof Question.Status ? Right.STATUS : Right.READ;
    }

    /// The right of the function is all that it takes, so the gate only records.
    private static void record(String ledger, Action action) {
        String verb = action instanceof Action.Vote(long proposal, boolean approves)
                ? "vote " + (approves ? "for" : "against") + " proposal " + proposal
                : action.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        List<Identity> callers = TaskContext.current().callerIdentities().stream()
                .map(Identity::new)
                .toList();
        var _ = NodeBridge.of(TaskContext.current().runtime())
                .gate()
                .admit(callers, dev.hypha.security.internal.rights.Action.change(verb, "in the ledger " + ledger));
    }

    private static byte[] answer(String ledger, byte[] bytes, Right granted) throws InterruptedException {
        Question question = Question.CODEC.decode(bytes);
        if (rightFor(question) != granted) {
            throw new LedgerException(
                    "HYP-LEDGER-003 this question needs the right " + rightFor(question) + ", not " + granted);
        }
        if (granted == Right.GOVERN && question instanceof Question.Act act) {
            record(ledger, act.action());
        }
        LedgerService service = LedgerService.of(TaskContext.current().runtime());
        return Answer.CODEC.encode(MemberLink.to(() -> service.member(ledger))
                .ask(question, TIME_MAX)
                .orElse(new Answer.Away("it is starting")));
    }
}
