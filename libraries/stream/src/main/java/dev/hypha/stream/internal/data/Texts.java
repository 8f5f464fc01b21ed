package dev.hypha.stream.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;

/// Converts texts to UTF-8 and back, and keeps halves of characters, which a cut within an emoji leaves. Such a half
/// takes the three bytes that its number would have as a character.
final class Texts {
    private static final int HALF_BYTES = 3;

    private Texts() {}

    static byte[] bytes(String text) {
        byte[] plain = text.getBytes(UTF_8);
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at))) {
                return new String(plain, UTF_8).equals(text) ? plain : withHalves(text);
            }
        }
        return plain;
    }

    private static byte[] withHalves(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        text.codePoints()
                .forEach(point -> out.writeBytes(
                        Character.getType(point) == Character.SURROGATE
                                ? new byte[] {
                                    (byte) 0xED, (byte) (0x80 | ((point >> 6) & 0x3F)), (byte) (0x80 | (point & 0x3F))
                                }
                                : Character.toString(point).getBytes(UTF_8)));
        return out.toByteArray();
    }

    static String of(byte[] bytes, int from, int to) {
        String plain = new String(bytes, from, to - from, UTF_8);
        if (plain.indexOf('\uFFFD') < 0) {
            return plain;
        }
        StringBuilder text = new StringBuilder();
        int rest = from;
        for (int at = from; at + HALF_BYTES <= to; at++) {
            if (bytes[at] == (byte) 0xED && (bytes[at + 1] & 0xE0) == 0xA0 && at >= rest) {
                text.append(new String(bytes, rest, at - rest, UTF_8));
                text.append((char) (0xD000 | ((bytes[at + 1] & 0x3F) << 6) | (bytes[at + 2] & 0x3F)));
                rest = at + HALF_BYTES;
            }
        }
        return text.append(new String(bytes, rest, to - rest, UTF_8)).toString();
    }
}
