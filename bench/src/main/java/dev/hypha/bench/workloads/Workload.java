package dev.hypha.bench.workloads;

import dev.hypha.Call;
import dev.hypha.bench.support.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// A batch of calls as applications have them.
///
/// @param threads the size of the pool that a developer would choose for two processors
record Workload(String name, int calls, int threads, Body body, IntFunction<Call<Long>> call) {
    static final List<Workload> ALL = List.of(
            new Workload("pdf", Size.of(150, 4), 2, Documents::renderPdf, DocumentsCalls::renderPdf),
            new Workload("thumbnail", Size.of(100, 4), 2, Images::thumbnail, ImagesCalls::thumbnail),
            new Workload("download-first", Size.of(100, 12), 4, Images::downloadFirst, ImagesCalls::downloadFirst),
            new Workload("service-between", Size.of(48, 8), 12, Images::serviceBetween, ImagesCalls::serviceBetween),
            new Workload("lazy-model", Size.of(100, 50), 2, Images::lazyModel, ImagesCalls::lazyModel),
            new Workload("one-engine", Size.of(200, 20), 2, Engines::oneEngine, EnginesCalls::oneEngine),
            new Workload("parallel-stream", Size.of(100, 10), 2, Engines::parallelStream, EnginesCalls::parallelStream),
            new Workload("own-threads", Size.of(200, 20), 3, Engines::ownThreads, EnginesCalls::ownThreads),
            new Workload("program", Size.of(60, 24), 2, Engines::program, EnginesCalls::program),
            new Workload("thread-local", Size.of(1_000, 50), 2, Engines::threadLocal, EnginesCalls::threadLocal),
            new Workload(
                    "connection-pool",
                    Size.of(3_000, 1_000),
                    16,
                    Services::connectionPool,
                    ServicesCalls::connectionPool),
            new Workload("only-waits", Size.of(2_000, 200), 2_000, Services::onlyWaits, ServicesCalls::onlyWaits),
            new Workload("spreadsheet", Size.of(80, 4), 3, Documents::sumSpreadsheet, DocumentsCalls::sumSpreadsheet),
            new Workload("crawl", Size.of(2_000, 10), 64, Documents::countLinks, DocumentsCalls::countLinks),
            new Workload("index", Size.of(600, 10), 2, Documents::index, DocumentsCalls::index),
            new Workload("postgres", Size.of(3_000, 100), 16, Services::query, ServicesCalls::query));

    /// The function itself.
    interface Body {
        long run(int input) throws Exception;
    }

    /// The sum of a batch's results, and the time until the last one.
    record Pass(long sum, double seconds) {}

    /// Finds one workload, or several that are joined by `+`.
    static List<Workload> named(String names) {
        return Stream.of(names.split("\\+", -1))
                .map(name -> ALL.stream()
                        .filter(each -> each.name.equals(name))
                        .findAny()
                        .orElseThrow(
                                () -> new IllegalArgumentException("there is no workload '" + name + "'; choose among "
                                        + ALL.stream().map(Workload::name).toList())))
                .toList();
    }

    /// Submits all calls of some workloads in a plain loop, and then waits for each.
    static Pass run(List<Workload> together, BiFunction<Workload, Integer, Future<Long>> submit)
            throws InterruptedException, ExecutionException {
        long begun = System.nanoTime();
        List<Future<Long>> submitted = new ArrayList<>();
        for (Workload each : together) {
            for (int input = 0; input < each.calls; input++) {
                submitted.add(submit.apply(each, input));
            }
        }
        long sum = 0;
        for (Future<Long> each : submitted) {
            sum += each.get();
        }
        return new Pass(sum, (System.nanoTime() - begun) / 1e9);
    }
}
