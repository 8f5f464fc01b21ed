package dev.hypha.bench.batches;

import dev.hypha.annotations.DistributedFunction;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// The work of a call. Like a library's code, it never waits or pauses.
public final class Hashing {
    private static final int BLOCK_BYTES = 4096;
    private static final int BLOCKS_PER_UNIT = 128;

    private Hashing() {}

    /// Hashes bytes.
    ///
    /// @param seed gives each call a result of its own
    /// @param units the amount of work; one takes about a millisecond
    @DistributedFunction
    public static long hash(int seed, int units) throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("MD5");
        byte[] block = ByteBuffer.allocate(BLOCK_BYTES).putInt(seed).array();
        for (int i = 0; i < units * BLOCKS_PER_UNIT; i++) {
            digest.update(block);
        }
        return ByteBuffer.wrap(digest.digest()).getLong();
    }
}
