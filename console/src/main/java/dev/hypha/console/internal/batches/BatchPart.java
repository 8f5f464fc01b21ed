package dev.hypha.console.internal.batches;

import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.TaskId;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.core.internal.bridge.Batch;
import dev.hypha.core.internal.bridge.BatchBoard;
import dev.hypha.core.internal.bridge.BatchCounts;
import dev.hypha.core.internal.bridge.InputRun;
import dev.hypha.core.internal.bridge.NodeBridge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Shows the [BatchBoard] of the console's runtime. Only that of `hypha run` has one, whose one user owns the program
/// and so may see the names of its inputs. Other consoles answer with an empty list, and have no such screen.
public final class BatchPart implements ConsolePart {
    private final boolean hasProgram;
    private final BatchBoard board;

    /// @param all the sums over all batches, also those that are not listed
    record BatchList(List<BatchRow> batches, int total, long notKept, BatchCounts all, boolean programEnded) {}

    record BatchDetails(BatchRow batch, List<TimedInput> running, List<TimedInput> slowest, List<FailedInput> failed) {}

    record TimedInput(
            TaskId task,
            String name,
            Optional<NodeId> node,
            int attempts,
            Duration ranSeconds,
            Optional<Progress> progress) {
        static TimedInput of(InputRun run) {
            return new TimedInput(
                    run.task(),
                    run.name().get(),
                    run.worker(),
                    run.attempts(),
                    run.ran(),
                    Optional.of(run.progress()).filter(it -> !it.equals(Progress.NONE)));
        }
    }

    record FailedInput(TaskId task, String name, Optional<NodeId> node, int attempts, String failure) {
        static FailedInput of(InputRun run) {
            return new FailedInput(
                    run.task(),
                    run.name().get(),
                    run.worker(),
                    run.attempts(),
                    run.failure().orElseThrow());
        }
    }

    public BatchPart(ClusterRuntime runtime) {
        Optional<BatchBoard> shown = NodeBridge.of(runtime).batches();
        hasProgram = shown.isPresent();
        board = shown.orElseGet(BatchBoard::new);
    }

    @Override
    public Optional<Page> page() {
        return Optional.of(Page.of("batches", "Batches", BatchPart.class)).filter(_ -> hasProgram);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/batches", "Lists the scopes and pipeline steps of the program of 'hypha run --console'.")
                        .query(QueryParameter.LIMIT)
                        .answers(BatchList.class, this::list),
                Route.get("/batches/{id}", "Returns a batch with its running, slowest and failed inputs.")
                        .answers(BatchDetails.class, this::details));
    }

    private BatchList list(ApiRequest request) {
        BatchBoard.Overview now = board.overview();
        return new BatchList(
                now.batches().stream()
                        .limit(request.get(QueryParameter.LIMIT))
                        .map(BatchRow::of)
                        .toList(),
                now.batches().size(),
                now.notKept(),
                now.all(),
                now.hasProgramEnded());
    }

    private BatchDetails details(ApiRequest request) {
        String number = request.path("id");
        Batch batch = Optional.of(number)
                .filter(it -> it.matches("\\d{1,18}"))
                .flatMap(it -> board.find(Long.parseLong(it)))
                .orElseThrow(
                        () -> ApiException.Kind.NOT_FOUND.because(
                                "there is no batch '" + number
                                        + "': it has not begun, or has ended and was not kept; /batches has the numbers of the others"));
        return new BatchDetails(
                BatchRow.of(batch.summary()),
                batch.running().stream().map(TimedInput::of).toList(),
                batch.slowest().stream().map(TimedInput::of).toList(),
                batch.failures().stream().map(FailedInput::of).toList());
    }
}
