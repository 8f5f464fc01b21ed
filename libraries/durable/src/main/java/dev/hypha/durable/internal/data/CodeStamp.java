package dev.hypha.durable.internal.data;

import dev.hypha.core.internal.bridge.CodeHashes;
import java.util.HexFormat;
import java.util.Locale;

/// Which code has written the history of a workflow, as far as that is known.
///
/// @param hash what its [Basis] says
public record CodeStamp(Basis basis, long hash) {
    /// Code that no run has, so that each counts as changed.
    public static final CodeStamp MIXED = new CodeStamp(Basis.MIXED, 0);

    private static final String VERSION = "1";

    /// Its name is stored, in lower case.
    public enum Basis {
        /// This code has written all of the history, or has repeated all of it. The hash is [CodeHashes#rules].
        BEGUN,
        /// A release without stamps has begun the history, and this code was the first to find it. The hash is
        /// [CodeHashes#code], because those releases let all else change.
        INHERITED,
        /// Several versions have written it, or it has begun under a rule that takes each difference for changed code.
        MIXED
    }

    public static CodeStamp of(Basis basis, CodeHashes hashes) {
        return switch (basis) {
            case BEGUN -> new CodeStamp(basis, hashes.rules());
            case INHERITED -> new CodeStamp(basis, hashes.code());
            case MIXED -> MIXED;
        };
    }

    /// Whether nothing shows that some code is another than that of the history.
    public boolean isOf(CodeHashes hashes) {
        return basis != Basis.MIXED
                && (equals(of(basis, hashes))
                        || equals(of(basis, CodeHashes.UNKNOWN))
                        || hashes.equals(CodeHashes.UNKNOWN));
    }

    /// Such as `1 begun 00c0ffee00c0ffee`.
    public String write() {
        return VERSION + " " + basis.name().toLowerCase(Locale.ROOT) + " "
                + HexFormat.of().toHexDigits(hash);
    }

    /// One that is damaged, or of a later release, proves nothing about the code.
    public static CodeStamp read(String text) {
        String[] words = text.split(" ", -1);
        try {
            return words.length == 3 && words[0].equals(VERSION)
                    ? new CodeStamp(
                            Basis.valueOf(words[1].toUpperCase(Locale.ROOT)), HexFormat.fromHexDigitsToLong(words[2]))
                    : MIXED;
        } catch (IllegalArgumentException e) {
            return MIXED;
        }
    }
}
