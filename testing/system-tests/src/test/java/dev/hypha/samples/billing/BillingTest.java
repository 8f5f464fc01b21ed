package dev.hypha.samples.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.local.LocalRuntime;
import dev.hypha.samples.Samples;
import dev.hypha.samples.workers.Program;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.Checkout;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Interruptible;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The sample as `./hypha sample billing` runs it, with workers in JVMs of their own.
@Timeout(600)
@ExtendWith(SampleJvms.class)
@Tag("process")
class BillingTest {

    private static final Pattern PROCESS = Pattern.compile("process (\\d+)");

    /// Each takes 5 ms.
    private static final int LINES_FOR_MINUTES = 20_000;

    @TempDir
    private Path folder;

    private static ChildJvm start(Program samples, String... options) throws IOException {
        List<String> command = samples.command("billing");
        command.addAll(List.of(options));
        return ChildJvm.start(new ProcessBuilder(Interruptible.command(command)).redirectErrorStream(true));
    }

    /// Lets it end, and gives what it has said.
    private static String run(Program samples, String... options) throws IOException, InterruptedException {
        return start(samples, options).endsWith(0);
    }

    private static long times(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().count();
    }

    /// What the customers owe, worked out without workers.
    private List<String> expected() throws IOException, InterruptedException {
        PriceList prices = new PriceList(Duration.ZERO);
        Map<String, BigDecimal> amounts = new TreeMap<>();
        for (Path file : OrderFiles.in(folder)) {
            try {
                prices.billAt(OrderFiles.PRICES, Files.readString(file))
                        .forEach(bill -> amounts.merge(bill.customer(), bill.amount(), BigDecimal::add));
            } catch (IllegalArgumentException e) {
                // it has no bills
            }
        }
        return amounts.entrySet().stream()
                .map(each -> "%,12.2f  %s".formatted(each.getValue(), each.getKey()))
                .toList();
    }

    @Test
    @Tag("long")
    void billsAreRightWhileAWorkerIsKilledAndAllAreUpgradedAndTakenBack() throws Exception {
        Program samples = Program.of(Samples.class).with(classesIn(folder.resolve("my checkout")));
        String said = run(samples, "--folder", folder.toString(), "--kill", "--upgrade");
        for (String line : expected()) {
            assertTrue(said.contains(line), () -> line + " is not in\n" + said);
        }
        assertEquals(1, times("Killed: ", said), said);
        assertEquals(3, times("Upgraded: ", said), said);
        assertEquals(1, times("New call: ada owes %.2f for 10 pieces".formatted(50.4), said), said);
        assertEquals(3, times("And back: ", said), said);
    }

    /// Copies both versions of the sample's classes; Java would resolve links to them.
    ///
    /// @return the folder of the first version
    private static Path classesIn(Path checkout) throws IOException {
        Path sample = Path.of("dev", "hypha", "samples", "billing");
        for (String version : List.of("classes", "upgraded")) {
            Path copy = Files.createDirectories(checkout.resolve(version).resolve(sample));
            try (Stream<Path> all =
                    Files.list(Checkout.file("samples/target/" + version).resolve(sample))) {
                for (Path each : all.toList()) {
                    Files.copy(each, copy.resolve(each.getFileName()));
                }
            }
        }
        return checkout.resolve("classes");
    }

    @Test
    void filesWithFaultsAreNamed() throws Exception {
        String said = run(Program.of(Samples.class), "--files", "70");
        assertEquals(2, times("Failed: ", said), said);
        assertEquals(
                1,
                times("orders-0033\\.csv: .*line \\d+ is not customer;product;pieces: '\\w+;tea;a few'", said),
                said);
        assertEquals(1, times("orders-0066\\.csv: .*there is no product 'unicorn'", said), said);
    }

    @Test
    void filesThatCannotBeReadAreFailuresOfTheirOwn() throws Exception {
        Path latin = Files.writeString(folder.resolve("1.csv"), "zoë;tea;1", StandardCharsets.ISO_8859_1);
        Path directory = Files.createDirectory(folder.resolve("2.csv"));
        Path good = Files.writeString(folder.resolve("3.csv"), "zoë;tea;1");
        try (DistributedRuntime runtime =
                LocalRuntime.builder().setup(new PriceListSetup()).start()) {
            Billing billing = Billing.of(List.of(latin, directory, good), runtime, _ -> {});
            assertEquals(Map.of("zoë", new BigDecimal("5.60")), billing.amounts());
            assertEquals(Set.of(latin, directory), billing.failures().keySet());
            assertEquals("it is not a text in UTF-8", billing.failures().get(latin));
        }
    }

    /// By SIGINT, as of Ctrl-C.
    @Test
    @Tag("long")
    void interruptEndsItWithItsWorkers() throws Exception {
        try (ChildJvm sample = start(Program.of(Samples.class), "--files", "12")) {
            Path orders = Path.of(sample.await("Orders:").replaceFirst(".* files in ", ""));
            for (Path file : OrderFiles.in(orders)) { // they are read when the workers are ready
                Files.write(file, Collections.nCopies(LINES_FOR_MINUTES, "ada;tea;1"));
            }
            List<ProcessHandle> workers = PROCESS.matcher(sample.await("Workers:"))
                    .results()
                    .map(each -> ProcessHandle.of(Long.parseLong(each.group(1))))
                    .flatMap(Optional::stream)
                    .toList();
            assertEquals(3, workers.size());
            String progress = sample.awaitGroup("^(\\[.*)");
            assertTrue(progress.contains(" 0 of 12: orders-"), progress);

            sample.signal("INT");
            assertEquals(130, sample.awaitExit());
            for (ProcessHandle worker : workers) {
                assertFalse(worker.onExit().join().isAlive());
            }

            assertFalse(Files.exists(orders), orders + " is left behind");
        }
    }
}
