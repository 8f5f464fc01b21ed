package dev.hypha.coordination.internal.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// What a holder wants to be told. Each action runs once, on a thread of its own. Guarded by the lock of its
/// [LockClaim].
final class HoldActions {
    private record Notice(Duration time, Runnable action) {}

    private final List<Runnable> onLost = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();
    private final HoldUsers users;
    private Duration longestNotice = Duration.ZERO;
    private long noticesEndAt = System.nanoTime();
    private boolean givesNoticeAtOnce;
    private boolean isLost;

    /// @param users gets the threads of the actions, which may stop the work
    HoldActions(HoldUsers users) {
        this.users = users;
    }

    void onLost(Runnable action) {
        if (isLost) {
            start(action);
        } else {
            onLost.add(action);
        }
    }

    void beforeLoss(Duration time, Runnable action) {
        longestNotice = Collections.max(List.of(longestNotice, time));
        notices.add(new Notice(time, action));
        if (givesNoticeAtOnce) {
            giveAllNotices();
        }
    }

    /// Zero if the holder has asked for none.
    Duration longestNotice() {
        return longestNotice;
    }

    /// Gives the notices for which no more time is left, and returns whether there was one.
    boolean giveDueNotices(long remainingNanos) {
        if (notices.isEmpty()) {
            return false;
        }
        List<Notice> due = notices.stream()
                .filter(each -> each.time.toNanos() >= remainingNanos)
                .toList();
        for (Notice each : due) {
            notices.remove(each);
            noticesEndAt += Math.max(0, System.nanoTime() + each.time.toNanos() - noticesEndAt);
            start(each.action);
        }
        return !due.isEmpty();
    }

    void giveAllNotices() {
        givesNoticeAtOnce = true;
        var _ = giveDueNotices(0);
    }

    /// Whether the holder has been promised time that is not over.
    boolean hasNoticeLeft() {
        return noticesEndAt - System.nanoTime() > 0;
    }

    void lost() {
        isLost = true;
        giveAllNotices();
        onLost.forEach(this::start);
        onLost.clear();
    }

    private void start(Runnable action) {
        users.add(Thread.startVirtualThread(action));
    }
}
