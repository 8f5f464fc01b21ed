package dev.hypha.core.internal.frames;

import dev.hypha.core.internal.bridge.UnitOffer;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.CloseReason;
import dev.hypha.transport.FrameType;
import dev.hypha.transport.FrameWriter;
import dev.hypha.transport.OutgoingFrame;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The UNIT frame of `docs/protocol.md`: a change to the units of code that a callee offers.
public sealed interface UnitFrame extends OutgoingFrame {
    /// The callee offers a version.
    record Offered(UnitOffer offer) implements UnitFrame {}

    /// The callee no longer offers a version.
    record Withdrawn(String version) implements UnitFrame {}

    /// The callee has reported all versions that it had at the start of the connection.
    record Complete() implements UnitFrame {}

    static UnitFrame read(int flags, WireReader in) {
        return switch (flags) {
            case 0 -> new Complete();
            case 1 -> new Offered(new UnitOffer(readVersion(in), in.readLong(), in.readText(), readIds(in)));
            case 2 -> new Withdrawn(readVersion(in));
            default -> throw new WireException("HYP-WIRE-001 unknown flags of UNIT: " + flags);
        };
    }

    /// Reads a name with a version.
    static String readVersion(WireReader in) {
        String version = in.readText();
        if (!UnitNames.isValid(version) || !UnitNames.isPinned(version)) {
            throw new WireException("HYP-WIRE-001 a text of " + version.length() + " characters is no NAME:VERSION");
        }
        return version;
    }

    private static Set<Long> readIds(WireReader in) {
        long @Nullable [] ids = in.readLongs();
        if (ids == null || ids.length > UnitOffer.IDEMPOTENT_MAX) {
            throw new WireException("HYP-WIRE-003 a UNIT has 0 to " + UnitOffer.IDEMPOTENT_MAX + " functions");
        }
        return LongStream.of(ids).boxed().collect(Collectors.toSet());
    }

    @Override
    default void writeTo(FrameWriter out) {
        switch (this) {
            case Complete _ -> out.begin(FrameType.UNIT, 0, 0);
            case Offered(var offer) -> {
                out.begin(FrameType.UNIT, 1, 0);
                out.writeString(offer.version());
                out.writeLong(offer.activation());
                out.writeString(offer.trouble());
                out.writeLongs(
                        offer.idempotent().stream().mapToLong(id -> id).sorted().toArray());
            }
            case Withdrawn(var version) -> {
                out.begin(FrameType.UNIT, 2, 0);
                out.writeString(version);
            }
        }
    }

    @Override
    default void dropped(CloseReason reason) {
        // all offers are sent again over the next connection
    }

    @Override
    default boolean control() {
        return true;
    }
}
