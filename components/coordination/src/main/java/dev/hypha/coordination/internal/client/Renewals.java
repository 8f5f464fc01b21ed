package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Sends the renewals that are due at one time. Many of one group go in one request, because a node with thousands of
/// holds would otherwise spend its processors on their messages.
final class Renewals {
    private static final int TOGETHER_MIN = 8;

    /// With the longest names, a request then has the size of the largest commit.
    private static final int TOGETHER_MAX = 256;

    private Renewals() {}

    /// @param due claims with the same routes
    static void send(List<LockClaim> due) {
        if (due.size() < TOGETHER_MIN || !due.getFirst().requester().router().renewsTogether()) {
            sendEach(due);
            return;
        }
        int groups = due.getFirst().requester().router().groups();
        due.stream()
                .collect(Collectors.groupingBy(each -> Spaces.groupOf(Spaces.ofLock(each.name()), groups)))
                .forEach((group, claims) -> claims.stream()
                        .gather(Gatherers.windowFixed(TOGETHER_MAX))
                        .forEach(some -> sendTogether(group, some)));
    }

    private static void sendEach(List<LockClaim> claims) {
        for (LockClaim each : claims) {
            var _ = each.renew();
        }
    }

    private static void sendTogether(int group, List<LockClaim> claims) {
        Requester requester = claims.stream()
                .map(LockClaim::requester)
                .max(Comparator.comparing(Requester::timeout))
                .orElseThrow();
        Request.RenewAll request =
                new Request.RenewAll(claims.stream().map(LockClaim::claim).toList());
        long sentAt = System.nanoTime();
        var _ = requester
                .router()
                .send(_ -> group, request, requester.timeout())
                .thenAccept(reply -> {
                    if (reply instanceof Reply.Renewed(List<Long> gone)) {
                        claims.forEach(each ->
                                each.renewed(gone.contains(each.claim().id()) ? Result.GONE : Result.DONE, sentAt));
                    } else if (reply instanceof Reply.Decided(Result.Refused refused, var _, var _)
                            && refused.kind() != CoordinationException.Kind.DENIED) {
                        claims.forEach(each -> each.renewed(refused, sentAt));
                    } else { // the leader is of an earlier release, or a policy denies some of them
                        sendEach(claims);
                    }
                });
    }
}
