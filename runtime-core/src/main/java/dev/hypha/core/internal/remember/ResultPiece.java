package dev.hypha.core.internal.remember;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;

/// The format of a piece in the store: for each result, the 16 bytes of its [CallKey], its length in 4 bytes, and its
/// bytes. The store adds a checksum.
final class ResultPiece {
    /// Has the version of the format, so that no release reads the pieces of another format.
    static final String SCOPE = "results-1";

    static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private ResultPiece() {}

    static ByteBuffer write(Map<CallKey, byte[]> results) {
        ByteBuffer piece = ByteBuffer.allocate(results.values().stream()
                .mapToInt(each -> HEADER_BYTES + each.length)
                .sum());
        results.forEach((key, result) -> piece.putLong(key.high())
                .putLong(key.low())
                .putInt(result.length)
                .put(result));
        return piece.flip();
    }

    static Map<CallKey, byte[]> read(ByteBuffer piece) {
        Map<CallKey, byte[]> results = new HashMap<>();
        piece.order(ByteOrder.BIG_ENDIAN);
        while (piece.hasRemaining()) {
            CallKey key = new CallKey(piece.getLong(), piece.getLong());
            byte[] result = new byte[piece.getInt()];
            piece.get(result);
            results.put(key, result);
        }
        return results;
    }
}
