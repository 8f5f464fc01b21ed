package dev.hypha.stream.internal.files.values;

/// The byte order mark of UTF-8. A line may begin with one where files were joined.
public final class ByteOrderMark {
    private ByteOrderMark() {}

    /// The length of the mark at the start of some bytes, or 0.
    public static int lengthAt(byte[] bytes, int from, int length) {
        return length >= 3
                        && bytes[from] == (byte) 0xEF
                        && bytes[from + 1] == (byte) 0xBB
                        && bytes[from + 2] == (byte) 0xBF
                ? 3
                : 0;
    }
}
