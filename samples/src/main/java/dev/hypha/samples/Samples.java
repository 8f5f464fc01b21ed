package dev.hypha.samples;

import dev.hypha.samples.billing.BillingSample;
import dev.hypha.samples.durable.DurableSample;
import dev.hypha.samples.ledger.LedgerSample;
import dev.hypha.samples.processes.ProcessesSample;
import dev.hypha.samples.quickstart.Quickstart;
import dev.hypha.samples.rollout.RolloutSample;
import dev.hypha.samples.stream.Auctions;
import dev.hypha.samples.stream.BucketsSample;
import dev.hypha.samples.stream.Components;
import dev.hypha.samples.stream.StreamSample;
import dev.hypha.samples.workers.QuietLog;
import java.util.Arrays;
import java.util.List;

/// Finds the samples by name, for `./hypha sample`.
public final class Samples {
    private static final List<Sample> ALL = List.of(
            new Sample("hello", "a function and a call of it, in ten lines", Hello::main),
            new Sample("wordcount", "a call for each file, results as they come: JoinScope", WordCount::main),
            new Sample("pi", "calls that make calls, with a deadline and cancellation", Pi::main),
            new Sample("pipeline", "an image streams through three nodes by channels", Pipeline::main),
            new Sample("geocoder", "a function bound to a resource that one node has", Geocoder::main),
            new Sample("failures", "every kind of failure, provoked and handled by a switch", Failures::main),
            new Sample(
                    "billing", "an application: files, prices, failures, upgrades (see --help)", BillingSample::main),
            new Sample("durable", "orders in steps outlive a kill of every process", DurableSample::main),
            new Sample("units", "a second version is activated under load, and taken back", UnitsSample::main),
            new Sample("wasm", "one function in C, Rust and AssemblyScript, and an endless loop", WasmSample::main),
            new Sample("processes", "a crash, a loop and a leak fail only their own calls", ProcessesSample::main),
            new Sample("sql", "queries over the files and the running tasks of three workers", SqlSample::main),
            new Sample("alerts", "a function becomes slow on one worker, and one alert names both", AlertsSample::main),
            new Sample("locks", "three nodes count under a lock while holders are paused and killed", Locks::main),
            new Sample(
                    "rollout",
                    "a change goes to four tenants in waves, fails, and is rolled back",
                    RolloutSample::main),
            new Sample("ledger", "three of four companies approve a release while the fourth lies", LedgerSample::main),
            new Sample(
                    "stream",
                    "three workers count growing files exactly once, and one is killed twice",
                    StreamSample::main),
            new Sample(
                    "buckets",
                    "a stream from bucket to bucket outlives all its workers (see --help)",
                    BucketsSample::main),
            new Sample("components", "a stream of edges updates the connected components of a graph", Components::main),
            new Sample("auctions", "four queries of NEXMark: joins, ties and timers", Auctions::main),
            new Sample("quickstart", "word count on worker processes, as hypha quickstart", Quickstart::main));

    private Samples() {}

    /// A sample program.
    ///
    /// @param name the name by which it is run
    /// @param about a description in one line
    /// @param program its main method
    private record Sample(String name, String about, Program program) {}

    private interface Program {
        void main(String[] arguments) throws Exception;
    }

    /// Runs a sample, or lists them.
    ///
    /// @param arguments the name, then the sample's own arguments
    public static void main(String[] arguments) throws Exception {
        QuietLog.warnings();
        if (arguments.length == 0) {
            System.out.println(
                    "Run one with hypha sample NAME; each is a file in samples/src/main/java/dev/hypha/samples.");
            ALL.forEach(each -> System.out.printf("  %-11s %s%n", each.name, each.about));
            return;
        }
        for (Sample sample : ALL) {
            if (sample.name.equals(arguments[0])) {
                sample.program.main(Arrays.copyOfRange(arguments, 1, arguments.length));
                return;
            }
        }
        System.err.println("There is no sample '" + arguments[0] + "'; there are "
                + String.join(", ", ALL.stream().map(Sample::name).toList()) + ".");
        System.exit(2);
    }
}
