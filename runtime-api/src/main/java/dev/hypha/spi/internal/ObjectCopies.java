package dev.hypha.spi.internal;

import java.nio.file.Path;
import java.util.List;

/// Files with the content of objects, which stay until this is closed. Their paths end with bucket and key.
public interface ObjectCopies extends AutoCloseable {
    /// How the name of their folder begins.
    String FOLDER = "hypha-objects-";

    /// Matches what precedes the bucket in a path, in Java and in DuckDB.
    String LOCAL_PART = "[^\\s'\"]*" + FOLDER + "[0-9]+[/\\\\][0-9a-f-]{36}[/\\\\]";

    /// One for each object, in their order.
    List<Path> paths();

    @Override
    void close();

    /// Lets a message name objects instead of their copies.
    static String withObjects(String message) {
        return message.contains(FOLDER) ? message.replaceAll(LOCAL_PART, "s3://") : message;
    }
}
