package dev.hypha.samples.billing;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/// Generates order files, a few of them with errors.
final class OrderFiles {
    static final Map<String, BigDecimal> PRICES = Map.of(
            "bread", new BigDecimal("3.20"),
            "cheese", new BigDecimal("7.45"),
            "coffee", new BigDecimal("11.90"),
            "honey", new BigDecimal("6.80"),
            "olives", new BigDecimal("4.15"),
            "tea", new BigDecimal("5.60"));

    private static final List<String> PRODUCTS =
            PRICES.keySet().stream().sorted().toList();
    private static final List<String> CUSTOMERS =
            List.of("ada", "blaise", "charles", "edsger", "emmy", "grace", "kurt", "sofya");
    private static final int LINES = 10;
    private static final int BETWEEN_FAULTS = 100;

    private OrderFiles() {}

    /// Writes files; the same seed gives the same files.
    static void write(Path folder, int count, long seed) throws IOException {
        Random random = new Random(seed);
        for (int number = 1; number <= count; number++) {
            List<String> lines = new ArrayList<>();
            for (int line = 0; line < LINES; line++) {
                lines.add(any(CUSTOMERS, random) + ";" + any(PRODUCTS, random) + ";" + (1 + random.nextInt(9)));
            }
            if (number % BETWEEN_FAULTS == BETWEEN_FAULTS / 3) {
                lines.set(random.nextInt(LINES), any(CUSTOMERS, random) + ";tea;a few");
            } else if (number % BETWEEN_FAULTS == BETWEEN_FAULTS * 2 / 3) {
                lines.set(random.nextInt(LINES), any(CUSTOMERS, random) + ";unicorn;1");
            }
            Files.write(folder.resolve("orders-%04d.csv".formatted(number)), lines);
        }
    }

    private static String any(List<String> some, Random random) {
        return some.get(random.nextInt(some.size()));
    }

    /// All order files of a folder, ordered by name.
    static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each -> each.toString().endsWith(".csv")).sorted().toList();
        }
    }

    /// Deletes a folder that contains only files.
    static void delete(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            for (Path each : all.toList()) {
                Files.delete(each);
            }
            Files.delete(folder);
        } catch (IOException e) {
            System.err.println("billing: " + folder + " cannot be deleted: " + e);
        }
    }
}
