package dev.hypha.ledger.internal.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.internal.state.Spaces;

/// A register as a leaf of the Merkle tree. It names its ledger, so that it proves nothing about another one with the
/// same keys.
///
/// @param author the member that has written it, or [#SYSTEM]
public record RegisterCell(String ledger, long revision, String author, String json) {
    /// The space that only the state machine writes, and the author of its registers.
    public static final String SYSTEM = "ledger";

    /// The beginning of the keys of these cells.
    public static final String PREFIX = "r/";

    private static final String FORMAT = "1";

    public static String key(String space, String key) {
        return PREFIX + space + "/" + key;
    }

    /// The key of a roster in the space [#SYSTEM].
    public static String rosterKey(long number) {
        return "roster/" + number;
    }

    public byte[] bytes() {
        return (FORMAT + "\n" + ledger + "\n" + revision + "\n" + author + "\n" + json).getBytes(UTF_8);
    }

    public static RegisterCell parse(byte[] bytes) {
        String[] lines = new String(bytes, UTF_8).split("\n", 5);
        if (lines.length < 5 || !lines[0].equals(FORMAT)) {
            throw new IllegalArgumentException("a register is not of format " + FORMAT);
        }
        return new RegisterCell(lines[1], Long.parseLong(lines[2]), lines[3], lines[4]);
    }

    /// The hash of the leaf.
    ///
    /// @throws IllegalArgumentException if other texts would give the same bytes
    public byte[] hash(String space, String key) {
        Spaces.checkSpace(space);
        Spaces.checkKey(key);
        if (!author.matches("[a-z0-9-]+") || !UTF_8.newEncoder().canEncode(json)) {
            throw new IllegalArgumentException("its author is no name, or its value contains half of a character");
        }
        return Hashes.leaf(key(space, key), bytes());
    }
}
