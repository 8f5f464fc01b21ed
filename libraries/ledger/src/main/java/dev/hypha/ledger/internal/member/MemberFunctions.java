package dev.hypha.ledger.internal.member;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.internal.state.Action;
import java.time.Duration;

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

    private static byte[] answer(String ledger, byte[] bytes, Right granted) throws InterruptedException {
        Question question = Question.CODEC.decode(bytes);
        if (rightFor(question) != granted) {
            throw new LedgerException(
                    "HYP-LEDGER-003 this question needs the right " + rightFor(question) + ", not " + granted);
        }
        LedgerService service = LedgerService.of(TaskContext.current().runtime());
        return Answer.CODEC.encode(MemberLink.to(() -> service.member(ledger))
                .ask(question, TIME_MAX)
                .orElse(new Answer.Away("it is starting")));
    }
}
