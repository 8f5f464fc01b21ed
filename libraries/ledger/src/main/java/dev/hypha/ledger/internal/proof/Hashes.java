package dev.hypha.ledger.internal.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// The hashes of a state's Merkle tree, as Hiero computes them.
public final class Hashes {
    /// The number under which the engine keeps the cells of a ledger.
    public static final int TABLE = 5000;

    /// The length of a hash of the tree.
    public static final int BYTES = 48;

    private static final int KEY_FIELD = 2;
    private static final int VALUE_FIELD = 3;

    private Hashes() {}

    /// The hash of a cell: SHA-384 of a zero byte and a message of Protocol Buffers.
    public static byte[] leaf(String key, byte[] value) {
        MessageDigest digest = digest("SHA-384");
        digest.update((byte) 0);
        digest.update(field(KEY_FIELD, field(TABLE, key.getBytes(UTF_8))));
        return digest.digest(field(VALUE_FIELD, field(TABLE, value)));
    }

    /// The hash of a node with two children.
    public static byte[] parent(byte[] left, byte[] right) {
        MessageDigest digest = digest("SHA-384");
        digest.update((byte) 2);
        digest.update(left);
        return digest.digest(right);
    }

    /// The name of a founding or of a rule's module.
    public static String nameOf(byte[] content) {
        return HexFormat.of().formatHex(digest("SHA-256").digest(content));
    }

    /// Whether a text has the form of [#nameOf].
    public static boolean isName(String text) {
        return text.matches("[0-9a-f]{64}");
    }

    private static byte[] field(int number, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeNumber(out, (number << 3) | 2);
        writeNumber(out, content.length);
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static void writeNumber(ByteArrayOutputStream out, int number) {
        int rest = number;
        for (; rest > 0x7f; rest >>>= 7) {
            out.write(rest | 0x80);
        }
        out.write(rest);
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }
}
