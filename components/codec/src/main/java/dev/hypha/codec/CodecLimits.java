package dev.hypha.codec;

/// The limits for a value, both for writing and for reading.
///
/// A reader allocates memory only in proportion to the received bytes, and at most up to these limits. So they bound
/// the work that a peer can cause on a node, and the size of what a node can send by mistake.
///
/// @param depthMax the maximum nesting of objects, counting every object on the path
/// @param bytesMax the maximum number of bytes of one encoded value
/// @param graphBytesMax the maximum estimated memory of the collections, object arrays and objects of one decoded
///     value; strings and arrays of primitives are not counted, because they are never larger than their bytes
/// @param emptyItemsMax the maximum number of elements of one value that need no byte of their own, such as
///     successive nulls
/// @param versionsMax the maximum number of versions of one record that are accepted from other nodes
public record CodecLimits(int depthMax, int bytesMax, long graphBytesMax, int emptyItemsMax, int versionsMax) {
    /// The default limits, which suit most applications: 64 levels, 256 MB, half a gigabyte of objects.
    public static final CodecLimits DEFAULTS = new CodecLimits(64, 256 << 20, 512L << 20, 1 << 16, 16);

    /// Checks the ranges.
    public CodecLimits {
        require(depthMax >= 2, "depthMax must be at least 2, was ", depthMax);
        require(bytesMax >= 1, "bytesMax must be at least 1, was ", bytesMax);
        require(graphBytesMax >= 1, "graphBytesMax must be at least 1, was ", graphBytesMax);
        require(emptyItemsMax >= 0, "emptyItemsMax must not be negative, was ", emptyItemsMax);
        require(versionsMax >= 1, "versionsMax must be at least 1, was ", versionsMax);
    }

    /// The same limits with another depth.
    ///
    /// @param depth the maximum nesting of objects
    /// @return the limits
    public CodecLimits withDepth(int depth) {
        return new CodecLimits(depth, bytesMax, graphBytesMax, emptyItemsMax, versionsMax);
    }

    /// The same limits with another number of bytes.
    ///
    /// @param bytes the maximum number of bytes of one encoded value
    /// @return the limits
    public CodecLimits withBytes(int bytes) {
        return new CodecLimits(depthMax, bytes, graphBytesMax, emptyItemsMax, versionsMax);
    }

    /// The same limits with another amount of memory for decoded objects.
    ///
    /// @param bytes the maximum estimated memory of one decoded value
    /// @return the limits
    public CodecLimits withGraphBytes(long bytes) {
        return new CodecLimits(depthMax, bytesMax, bytes, emptyItemsMax, versionsMax);
    }

    private static void require(boolean holds, String message, long value) {
        if (!holds) {
            throw new IllegalArgumentException(message + value);
        }
    }
}
