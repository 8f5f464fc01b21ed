package dev.hypha.core;

import dev.hypha.Failure;
import org.jspecify.annotations.Nullable;

/// Passes the events of a node's calls to its [TaskEventFeeds], and to its [TaskHistory] if it keeps one.
final class TaskRecords implements ExecutionHost.Recorder {
    private final TaskHistory history = new TaskHistory();
    private final TaskEventFeeds feeds = new TaskEventFeeds();
    private volatile boolean keepsHistory;

    TaskHistory history() {
        return history;
    }

    TaskEventFeeds feeds() {
        return feeds;
    }

    void keepHistory() {
        keepsHistory = true;
    }

    @Override
    public void started(Execution call) {
        feeds.tell(TaskEvent.Kind.STARTED, call, null);
    }

    @Override
    public void resourcesChanged(Execution call, boolean held) {
        feeds.tell(held ? TaskEvent.Kind.RESOURCES_TAKEN : TaskEvent.Kind.RESOURCES_RELEASED, call, null);
    }

    @Override
    public void ended(Execution call, @Nullable Failure failure) {
        if (keepsHistory) {
            history.ended(call, failure);
        }
        if (call.isStarted() || !TaskHistory.isRefusal(failure)) {
            feeds.tell(failure == null ? TaskEvent.Kind.COMPLETED : TaskEvent.Kind.FAILED, call, failure);
        }
    }
}
