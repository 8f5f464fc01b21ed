package dev.hypha.core.internal.code;

import dev.hypha.codec.ForyCodec;
import dev.hypha.core.internal.frames.FormsFrame;
import dev.hypha.core.internal.inspection.MeasuredCodec;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.transport.Connection;
import dev.hypha.transport.Features;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Agrees with each peer on the records that cross their connection in a fixed form. Thread safe.
public final class Agreements {
    private static final int KEPT_MAX = 32;

    private final ValueCodec plain;
    private final ValueCodec measured;
    private final FormsFrame own;

    /// Peers with the same records share a codec, so arguments that were encoded for one also suit the others.
    private final Map<List<Long>, ValueCodec> codecs = new HashMap<>();

    /// @param measured the same codec, as the node uses it
    public Agreements(ValueCodec plain, ValueCodec measured) {
        this.plain = plain;
        this.measured = measured;
        this.own = new FormsFrame(plain instanceof ForyCodec fory ? fory.fixedForms() : List.of());
    }

    public void offer(Connection connection) {
        if ((connection.peer().features() & Features.FIXED_FORMS) != 0
                && !own.ids().isEmpty()) {
            connection.send(own);
        }
    }

    /// Returns the codec for the values of a unit that go to a process with the same classes.
    public ValueCodec forSameClasses(Unit unit) {
        return (unit.isClassPath() ? plain : unit.values()) instanceof ForyCodec fory
                ? fory.agreedWith(Set.copyOf(fory.fixedForms()))
                : unit.values();
    }

    /// Returns the codec for the arguments and results that go to the sender of a frame.
    public synchronized ValueCodec accept(WireReader frame) {
        List<Long> ids = FormsFrame.read(frame).ids();
        if (!(plain instanceof ForyCodec fory)) {
            return measured;
        } else if (codecs.size() >= KEPT_MAX) {
            codecs.clear();
        }
        return codecs.computeIfAbsent(ids, _ -> {
            ValueCodec agreed = fory.agreedWith(new HashSet<>(ids));
            return measured instanceof MeasuredCodec meter ? meter.around(agreed) : agreed;
        });
    }
}
