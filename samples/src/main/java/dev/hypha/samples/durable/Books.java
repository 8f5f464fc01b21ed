package dev.hypha.samples.durable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Stands for a payment service and a carrier. Like these, it ignores a request whose key it knows.
record Books(String folder) {
    void enter(String service, int order, String key) throws IOException {
        Files.writeString(
                Files.createDirectories(Path.of(folder, service + "-" + order)).resolve(key), "");
    }

    long count(String service, int order) throws IOException {
        try (Stream<Path> entries = Files.list(Files.createDirectories(Path.of(folder, service + "-" + order)))) {
            return entries.count();
        }
    }
}
