package dev.hypha.blobs.internal.files;

import java.io.IOException;

/// Why a request to a signed address has failed. The message continues a sentence about the node, and has only the
/// server of that address.
final class StoreFailure extends IOException {
    private static final long serialVersionUID = 1;

    enum Kind {
        /// No answer, or a broken one.
        SILENT,
        /// The store asks for patience.
        BUSY,
        /// Also the answer to an address that has expired.
        DENIED,
        /// Another request would fare no better.
        FINAL,
        /// The cause lies with this one file, and shows again when it travels.
        OF_FILE
    }

    final Kind kind;

    StoreFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static StoreFailure ofFile() {
        return new StoreFailure(Kind.OF_FILE, "");
    }
}
