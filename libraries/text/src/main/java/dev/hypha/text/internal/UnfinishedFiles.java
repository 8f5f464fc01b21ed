package dev.hypha.text.internal;

import java.util.regex.Pattern;

/// The names that programs give to files which are not data, or not yet.
public final class UnfinishedFiles {
    /// The endings with which Hadoop, Chrome, WinSCP and rclone write a file before they rename it.
    private static final String TRANSFER = "\\._COPYING_|\\.crdownload|\\.filepart|\\.[0-9a-z]{8}\\.partial";

    private static final Pattern IN_TRANSFER = Pattern.compile("(?is).*(" + TRANSFER + ")");
    private static final Pattern ENDING = Pattern.compile("(?is).*(\\.tmp|\\.part|~|" + TRANSFER + ")");

    /// A name such as `0001.part` may be that of a finished file.
    private static final Pattern SURE_ENDING =
            Pattern.compile("(?is).*(~|\\.([ct]sv|jsonl?|ndjson|parquet|gz)\\.(tmp|part)|" + TRANSFER + ")");

    private UnfinishedFiles() {}

    public static boolean has(String name) {
        return isHidden(name) || hasEnding(name);
    }

    static boolean isHidden(String name) {
        return name.startsWith(".") || name.startsWith("_");
    }

    static boolean hasEnding(String name) {
        return ENDING.matcher(name).matches();
    }

    static boolean hasSureEnding(String name) {
        return SURE_ENDING.matcher(name).matches();
    }

    static boolean isInTransfer(String name) {
        return IN_TRANSFER.matcher(name).matches();
    }
}
