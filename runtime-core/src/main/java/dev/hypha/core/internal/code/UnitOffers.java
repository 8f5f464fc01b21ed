package dev.hypha.core.internal.code;

import dev.hypha.core.internal.bridge.UnitOffer;
import dev.hypha.core.internal.frames.UnitFrame;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.WireException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The versions of units that one node offers. Thread safe.
public final class UnitOffers {
    /// The code of a refusal after which another node may have the version.
    public static final String MISSING = "HYP-UNIT-001";

    /// Those of a node that is not connected. Never changed.
    public static final UnitOffers UNKNOWN = new UnitOffers(false);

    private static final int COUNT_MAX = 20_000;

    private final Map<String, UnitOffer> byVersion = new ConcurrentHashMap<>();
    private volatile boolean complete;

    /// @param complete whether no more offers are expected soon
    public UnitOffers(boolean complete) {
        this.complete = complete;
    }

    public void apply(UnitFrame change) {
        switch (change) {
            case UnitFrame.Complete _ -> complete = true;
            case UnitFrame.Withdrawn(var version) -> byVersion.remove(version);
            case UnitFrame.Offered(var offer) -> {
                if (byVersion.size() >= COUNT_MAX) {
                    throw new WireException("HYP-WIRE-003 a node offers more than " + COUNT_MAX + " versions of units");
                }
                byVersion.put(offer.version(), offer);
            }
        }
    }

    public void expectMore() {
        complete = false;
    }

    public boolean isComplete() {
        return complete;
    }

    public Collection<UnitOffer> all() {
        return byVersion.values();
    }

    @Nullable
    public UnitOffer find(String version) {
        return byVersion.get(version);
    }

    public boolean has(String version) {
        @Nullable UnitOffer offer = byVersion.get(version);
        return offer != null && offer.trouble().isEmpty();
    }

    /// The active version of each unit, by the latest activation that any of these nodes knows.
    public static Map<String, String> active(Stream<UnitOffers> nodes) {
        Map<String, String> active = new HashMap<>();
        nodes.flatMap(each -> each.all().stream())
                .filter(offer -> offer.activation() > 0)
                .sorted(Comparator.comparingLong(UnitOffer::activation))
                .forEach(offer -> active.put(UnitNames.nameOf(offer.version()), offer.version()));
        return active;
    }

    /// Says why the node cannot run a call in a unit, to follow its name.
    ///
    /// @param unit without a version if none is active
    public String whyNot(String unit) {
        @Nullable UnitOffer offer = byVersion.get(unit);
        if (offer != null) {
            return "cannot load " + unit + ": " + offer.trouble();
        }
        String name = UnitNames.nameOf(unit);
        if (byVersion.keySet().stream().noneMatch(each -> UnitNames.nameOf(each).equals(name))) {
            return complete ? "has no unit " + name : "has not reported its units yet";
        }
        return UnitNames.isPinned(unit) ? "has no version " + unit : "has no active version of " + name;
    }
}
