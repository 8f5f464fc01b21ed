package dev.hypha.coordination.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

/// The rules for the names of spaces, keys and locks, and the group of each space.
public final class Spaces {
    /// The space of Hypha's own locks and registers. It is always in group 0.
    public static final String SYSTEM = "hypha";

    private static final int SPACE_LENGTH_MAX = 128;
    private static final int KEY_LENGTH_MAX = 1024;

    private Spaces() {}

    /// The group of a space. Stored data depends on this function.
    public static int groupOf(String space, int groups) {
        return space.equals(SYSTEM) ? 0 : Math.floorMod(scramble(space.hashCode()), groups);
    }

    /// Spreads similar numbers evenly, with the constants of SplitMix64.
    public static long scramble(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    public static String ofLock(String lock) {
        int slash = lock.indexOf('/');
        return slash < 0 ? lock : lock.substring(0, slash);
    }

    public static void checkLock(String lock) {
        checkKey(lock);
        checkSpace(ofLock(lock));
    }

    public static void checkSpace(String space) {
        boolean valid = !space.isEmpty() && space.length() <= SPACE_LENGTH_MAX;
        for (int i = 0; valid && i < space.length(); i++) {
            char c = space.charAt(i);
            valid = c < 128 && (Character.isLetterOrDigit(c) || c == '.' || c == '_' || c == '-');
        }
        if (!valid) {
            throw new IllegalArgumentException("a space has 1 to " + SPACE_LENGTH_MAX
                    + " of the characters a-z A-Z 0-9 . _ -, was '" + space
                    + "'; the name of a lock is a space, optionally followed by a slash and any text");
        }
    }

    public static void checkKey(String key) {
        if (key.isEmpty() || key.length() > KEY_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "a key or the name of a lock has 1 to " + KEY_LENGTH_MAX + " characters, not " + key.length());
        }
        if (bytes(key) > key.length() && !UTF_8.newEncoder().canEncode(key)) {
            throw new IllegalArgumentException(
                    "'" + key + "' contains half of a character; cut texts between code points");
        }
    }

    /// The length of a text in UTF-8.
    public static int bytes(String text) {
        int bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                bytes += c < 0x800 || Character.isSurrogate(c) ? 1 : 2;
            }
        }
        return bytes;
    }
}
