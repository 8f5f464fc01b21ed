package dev.hypha.core.internal.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// SHA-256, and its first 64 bits, which are enough to tell the versions of one thing apart.
public final class Hashes {
    private Hashes() {}

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public static long of(String text) {
        return ByteBuffer.wrap(sha256().digest(text.getBytes(UTF_8))).getLong();
    }
}
