package dev.hypha.graph.internal;

import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.ObjectStoreException;
import java.io.IOException;

/// Puts the exceptions of files into words.
public final class FileErrors {
    private FileErrors() {}

    /// Explains why a file cannot be used.
    public static String reason(IOException cause) {
        boolean hasOwnMessage = (cause.getClass().equals(IOException.class) || cause instanceof ObjectStoreException)
                && cause.getMessage() != null;
        return hasOwnMessage ? String.valueOf(cause.getMessage()) : FileTrouble.of(cause);
    }
}
