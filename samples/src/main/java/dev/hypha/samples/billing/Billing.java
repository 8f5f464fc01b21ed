package dev.hypha.samples.billing;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.InputOutcome;
import dev.hypha.JoinScope;
import dev.hypha.Outcome.Failed;
import dev.hypha.Outcome.Success;
import dev.hypha.ProgressLine;
import dev.hypha.RetryPolicy;
import dev.hypha.Shared;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Creates bills for many order files: one call for each file, on any worker. The prices travel to each only once.
///
/// @param amounts the amount that each customer owes
/// @param failures the reasons why files could not be billed
record Billing(Map<String, BigDecimal> amounts, Map<Path, String> failures) {
    /// Bills the files.
    ///
    /// @param files the order files
    /// @param cluster where the workers are
    /// @param shown gets the progress line: whoever prints meanwhile does it by [ProgressLine#print]
    static Billing of(List<Path> files, DistributedRuntime cluster, Consumer<ProgressLine> shown)
            throws InterruptedException {
        Billing billing = new Billing(new TreeMap<>(), new TreeMap<>());
        try (Share<Map<String, BigDecimal>> prices = Sharing.of(cluster).put(OrderFiles.PRICES);
                JoinScope<List<Bill>> scope = cluster.<List<Bill>>scope(12).within(Duration.ofMinutes(5));
                ProgressLine line = ProgressLine.of(scope, files.size())) {
            shown.accept(line);
            Iterable<Orders> readable =
                    () -> files.stream().flatMap(billing::read).iterator();
            for (InputOutcome<Orders, List<Bill>> orders :
                    scope.eachInput(readable, each -> call(prices.ref(), each))) {
                switch (orders.outcome()) {
                    case Success(var bills) ->
                        bills.forEach(each -> billing.amounts.merge(each.customer(), each.amount(), BigDecimal::add));
                    case Failed(var call, var failure) ->
                        billing.failures.put(orders.input().file(), failure.message());
                }
            }
        }
        return billing;
    }

    /// Whether the amounts and the failed files are the same. The nodes in the failures may differ, because they
    /// are random.
    boolean sameAs(Billing other) {
        return amounts.equals(other.amounts) && failures.keySet().equals(other.failures.keySet());
    }

    /// Reads a file when there is room for its call. If it cannot be read, the other files are billed nevertheless.
    private Stream<Orders> read(Path file) {
        try {
            return Stream.of(new Orders(file, Files.readString(file)));
        } catch (CharacterCodingException e) {
            failures.put(file, "it is not a text in UTF-8");
        } catch (IOException e) {
            failures.put(file, "it cannot be read: " + e);
        }
        return Stream.empty();
    }

    private static Call<List<Bill>> call(Shared<Map<String, BigDecimal>> prices, Orders orders) {
        return PriceListCalls.bill(prices, orders.text())
                .named(orders.file().getFileName().toString())
                .retrying(RetryPolicy.upTo(3).except(IllegalArgumentException.class));
    }

    private record Orders(Path file, String text) {}
}
