package dev.hypha.spi.internal;

import java.io.IOException;

/// A request to an [ObjectStore] has failed. The message has the remedy, and never a key.
public final class ObjectStoreException extends IOException {
    private static final long serialVersionUID = 1;

    /// The kinds of failures.
    public enum Kind {
        /// It may work later.
        UNAVAILABLE("HYP-BUCKET-001"),
        /// Somebody must change a setting, a permission or the bucket.
        REFUSED("HYP-BUCKET-002"),
        /// The object is listed, but somebody must restore it before it can be read.
        ARCHIVED("HYP-BUCKET-002"),
        /// The version of the object that was asked for is gone.
        CHANGED("HYP-BUCKET-003");

        private final String code;

        Kind(String code) {
            this.code = code;
        }

        /// Creates the exception.
        public ObjectStoreException because(String reason) {
            return new ObjectStoreException(this, reason);
        }
    }

    private final Kind kind;

    private ObjectStoreException(Kind kind, String reason) {
        super(kind.code + " " + reason);
        this.kind = kind;
    }

    /// What has gone wrong.
    public Kind kind() {
        return kind;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // jobs show this text, in which the class says nothing
    public String toString() {
        return getMessage();
    }
}
