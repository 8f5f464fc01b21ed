package dev.hypha.core.internal.remember;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The format of a piece in the store: for each result, the 16 bytes of its [CallKey], the 8 of its fingerprint,
/// its length in 4 bytes, and its bytes. The store adds a checksum.
final class ResultPiece {
    /// Has the version of the format, so that no release reads the pieces of another format.
    static final String SCOPE = "results-2";

    /// The first format has no fingerprints. It is only read.
    static final String FIRST_SCOPE = "results-1";

    static final int HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private ResultPiece() {}

    static ByteBuffer write(Map<ResultKey, byte[]> results) {
        ByteBuffer piece = ByteBuffer.allocate(results.values().stream()
                .mapToInt(each -> HEADER_BYTES + each.length)
                .sum());
        results.forEach((key, result) -> piece.putLong(key.call().high())
                .putLong(key.call().low())
                .putLong(key.fingerprint())
                .putInt(result.length)
                .put(result));
        return piece.flip();
    }

    /// One result in a piece.
    ///
    /// @param position of its bytes in the piece
    record Entry(ResultKey key, int position, ByteBuffer bytes) {}

    static List<Entry> read(String scope, ByteBuffer content) {
        List<Entry> results = new ArrayList<>();
        ByteBuffer piece = content.slice();
        while (piece.hasRemaining()) {
            CallKey call = new CallKey(piece.getLong(), piece.getLong());
            ResultKey key = new ResultKey(call, scope.equals(FIRST_SCOPE) ? ResultKey.UNRECORDED : piece.getLong());
            int length = piece.getInt();
            results.add(new Entry(key, piece.position(), piece.slice(piece.position(), length)));
            piece.position(piece.position() + length);
        }
        return results;
    }
}
