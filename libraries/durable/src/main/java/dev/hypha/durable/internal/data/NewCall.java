package dev.hypha.durable.internal.data;

import dev.hypha.durable.Start;
import java.util.Optional;

/// A call that is to be stored.
///
/// @param lane its limit and key
public record NewCall(String id, EncodedCall call, Timing timing, Optional<String> lane, Origin origin) {
    public static Optional<String> laneOf(Start start) {
        return start.limit().map(limit -> Names.lane(limit, start.key().orElseThrow()));
    }

    public NewCall ownedBy(CallOwner owner) {
        return new NewCall(
                id, owner.notedIn(call), timing, lane, new Origin(origin.node(), owner.callers(), origin.trace()));
    }
}
