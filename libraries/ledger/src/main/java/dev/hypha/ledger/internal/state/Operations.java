package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.ledger.internal.proof.RegisterCell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Applies the commands of registers and locks, each on behalf of the member that has signed it.
record Operations(
        SpaceGuard guard, RegisterStore registers, LockStore locks, WriteIds ids, Timers timers, Budgets budgets) {
    Result apply(String author, Command command) {
        return switch (command) {
            case Command.Transaction all -> new Result.Written(commit(author, all));
            case Command.Identified(var id, var all) ->
                ids.once(WriteIds.cell(author, all.space(), id), () -> commit(author, all));
            case Command.Settle(String space, var id) -> ids.settle(WriteIds.cell(author, space, id));
            case Command.Expiring(var all, var ttl) -> commitUntil(author, all, cell -> timers.start(cell, ttl));
            case Command.Owned(var all, var owner) -> {
                guard.checkHeld(author, all.writes().getFirst().key(), owner);
                yield commitUntil(author, all, cell -> registers.own(cell, owner.token()));
            }
            case Command.DeletePrefix(String space, String prefix) -> deleteAll(author, space, prefix);
            case Command.Acquire request -> {
                var _ = guard.rulesFor(author, request.space());
                yield locks.acquire(author, request);
            }
            case Command.Renew(var claim) -> renew(author, claim, Optional.empty());
            case Command.RenewFor(var claim, var ttl) -> renew(author, claim, Optional.of(ttl));
            case Command.Release(var claim) -> locks.release(author, claim);
            case Command.Revoke(String lock, long token) -> locks.revoke(author, lock, token);
            case Command.Tick _, Command.Digest _, Command.Advance _ ->
                throw Refusal.notAllowed("a ledger has no leader, and takes no orders of one");
        };
    }

    /// A member that has lost its rights cannot keep its locks.
    private Result renew(String author, Command.Claim claim, Optional<Duration> ttl) {
        var _ = guard.rulesFor(author, Spaces.ofLock(claim.lock()));
        return locks.renew(author, claim, ttl);
    }

    private long commit(String author, Command.Transaction all) {
        budgets.spend(Budgets.COMMAND * (all.writes().size() - 1));
        return guard.commit(author, guard.rulesForDirectWrite(author, all.space()), all.writes());
    }

    private Result commitUntil(String author, Command.Transaction all, Consumer<String> end) {
        checkNoRule(author, all.space(), "registers that end by themselves");
        if (all.writes().stream().anyMatch(each -> each.json().orElse("").isEmpty())) {
            throw Refusal.notAllowed("only a register that is written can be given an end");
        }
        long revision = commit(author, all);
        all.writes().forEach(each -> end.accept(RegisterCell.key(each.space(), each.key())));
        return new Result.Written(revision);
    }

    private Result deleteAll(String author, String space, String prefix) {
        checkNoRule(author, space, "deletions by prefix");
        List<Result.Cell> found = registers.table.range(space, prefix).cells();
        budgets.spend(Budgets.COMMAND * found.size());
        List<Result.Cell> own = found.stream()
                .filter(each -> !each.key().startsWith(SpaceGuard.IMPORTED))
                .toList();
        own.forEach(each -> registers.delete(space, each.key()));
        return new Result.Removed(own.size());
    }

    private void checkNoRule(String author, String space, String what) {
        if (guard.rulesForDirectWrite(author, space).rule().isPresent()) {
            throw Refusal.notAllowed("the rule of '" + space + "' could not see " + what + "; use put and delete");
        }
    }

    void expire(String cell) {
        if (cell.startsWith(LockStore.PREFIX)) {
            locks.expire(cell);
        } else if (cell.startsWith(WriteIds.PREFIX)) {
            ids.expire(cell);
        } else {
            registers.deleteCell(cell);
        }
    }
}
