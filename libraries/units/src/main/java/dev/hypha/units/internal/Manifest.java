package dev.hypha.units.internal;

import java.util.List;
import java.util.Map;

/// The content of a version. It is stored like a file, and the signed [UnitState] has its hash.
record Manifest(int format, String kind, List<File> files, Map<String, String> options, Map<String, String> settings) {
    static final int BYTES_MAX = 4 << 20;
    static final long FILES_BYTES_MAX = 1_000_000_000;

    record File(String name, Blob blob) {}

    long bytes() {
        return files.stream().mapToLong(each -> each.blob().bytes()).sum();
    }
}
