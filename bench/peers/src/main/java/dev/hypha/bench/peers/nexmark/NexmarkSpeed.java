package dev.hypha.bench.peers.nexmark;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.bench.files.ResultFiles;
import dev.hypha.bench.peers.FlinkJob;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.Size;
import dev.hypha.bench.support.TempFolder;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.beam.sdk.nexmark.NexmarkConfiguration;
import org.apache.beam.sdk.nexmark.model.Event;
import org.apache.beam.sdk.nexmark.sources.generator.Generator;
import org.apache.beam.sdk.nexmark.sources.generator.GeneratorConfig;

/// Runs each query on both engines, each in a JVM of its own in which the better of two runs counts. Their results must
/// be the same. Flink's times are without that of an empty job.
public final class NexmarkSpeed {
    private static final int EVENTS = Size.of(Integer.getInteger("hypha.bench.events", 5_000_000), 50_000);
    private static final long START = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
    private static final int FILES = 2;

    /// Its averages depend on the order in which sales arrive, so only their number is compared.
    private static final int UNORDERED = 6;

    private NexmarkSpeed() {}

    /// Prints a table.
    ///
    /// @param arguments the numbers of the queries; by default all
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (TempFolder folder = TempFolder.create()) {
            System.out.printf(Locale.ROOT, "writing %,d events to %s%n", EVENTS, folder.path());
            generate(folder.path());
            Figures.header("query", "results", "Hypha, s", "Flink, s", "speed / Flink");
            for (int query : arguments.length > 0
                    ? Stream.of(arguments).mapToInt(Integer::parseInt).toArray()
                    : IntStream.rangeClosed(1, 9).toArray()) {
                List<String> hypha = measure("hypha", List.of(), query, folder.path());
                List<String> flink = measure("flink", FlinkJob.JVM_OPTIONS, query, folder.path());
                int compared = query == UNORDERED ? 2 : 3;
                Figures.check(
                        "the number and the hash of the results",
                        flink.subList(1, compared),
                        hypha.subList(1, compared));
                double own = Double.parseDouble(hypha.getFirst());
                double other = Double.parseDouble(flink.getFirst());
                Figures.row("Q" + query, hypha.get(1), own, other, other / own);
            }
        }
    }

    private static List<String> measure(String engine, List<String> options, int query, Path folder)
            throws IOException, InterruptedException {
        try (BenchJvm jvm = BenchJvm.start(options, Run.class, engine, query, folder)) {
            return jvm.read();
        }
    }

    /// Lines have all fields of Beam's events, also the filler that gives them their sizes.
    private static void generate(Path folder) throws IOException {
        ObjectMapper json = new ObjectMapper();
        Map<Path, Writer> files = new HashMap<>();
        NexmarkConfiguration settings = NexmarkConfiguration.DEFAULT.copy();
        settings.numEventGenerators = 1; // this one makes all 10,000 events of a second
        Generator events = new Generator(new GeneratorConfig(settings, START, 0, EVENTS, 0));
        for (long number = 0; events.hasNext(); number++) {
            Event event = events.next().getValue();
            String kind = event.bid != null ? "bids" : event.newAuction != null ? "auctions" : "people";
            Path file = folder.resolve(kind).resolve(number / 50 % FILES + ".jsonl");
            if (!files.containsKey(file)) {
                Files.createDirectories(file.getParent());
                files.put(file, Files.newBufferedWriter(file));
            }
            Objects.requireNonNull(files.get(file)).write(json.writeValueAsString(new TreeMap<>(fields(event))) + "\n");
        }
        for (Writer each : files.values()) {
            each.close();
        }
    }

    private static Map<String, Object> fields(Event event) {
        if (event.bid != null) {
            var bid = event.bid;
            return Map.of(
                    "auction",
                    bid.auction,
                    "bidder",
                    bid.bidder,
                    "price",
                    bid.price,
                    "time",
                    bid.dateTime.getMillis(),
                    "extra",
                    bid.extra);
        } else if (event.newAuction != null) {
            var auction = event.newAuction;
            return Map.of(
                    "id",
                    auction.id,
                    "itemName",
                    auction.itemName,
                    "description",
                    auction.description,
                    "initialBid",
                    auction.initialBid,
                    "reserve",
                    auction.reserve,
                    "time",
                    auction.dateTime.getMillis(),
                    "expires",
                    auction.expires.getMillis(),
                    "seller",
                    auction.seller,
                    "category",
                    auction.category,
                    "extra",
                    auction.extra);
        }
        var person = Objects.requireNonNull(event.newPerson);
        return Map.of(
                "id",
                person.id,
                "name",
                person.name,
                "emailAddress",
                person.emailAddress,
                "creditCard",
                person.creditCard,
                "city",
                person.city,
                "state",
                person.state,
                "time",
                person.dateTime.getMillis(),
                "extra",
                person.extra);
    }

    /// The JVM of one query and engine.
    static final class Run {
        private Run() {}

        static void main(String[] arguments) {
            int query = Integer.parseInt(arguments[1]);
            Path input = Path.of(arguments[2]);
            BenchJvm.runAndEnd(() -> {
                double best = Double.MAX_VALUE;
                ResultFiles results = new ResultFiles(0, 0);
                for (int run = 0; run < Size.of(2, 1); run++) {
                    try (TempFolder output = TempFolder.in(input)) {
                        best = Math.min(
                                best,
                                Figures.seconds(
                                        arguments[0].equals("flink")
                                                ? () -> FlinkQueries.run(query, input, output.path())
                                                : () -> HyphaQueries.run(query, input, output.path())));
                        results = ResultFiles.below(output.path());
                    }
                }
                double start = arguments[0].equals("flink") ? FlinkJob.emptySeconds() : 0;
                BenchJvm.answer(best - start, results.lines(), results.hash());
            });
        }
    }
}
