package dev.hypha.guestbook;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredFunction.Needs;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.util.List;
import java.util.Map;

/// What the guestbook declares to a node.
public final class GuestbookLibrary implements Library {
    static final String NAME = "guestbook";
    static final DeclaredKey TITLE =
            new DeclaredKey("guestbook.title", Kind.TEXT, "Guests", "The heading of the book.");
    static final DeclaredKey CAPACITY =
            new DeclaredKey("guestbook.capacity", Kind.NUMBER, "100", "How many of the latest names it keeps.");
    static final DeclaredMetric SIGNATURES =
            DeclaredMetric.counter("hypha.guestbook.signatures", "{name}", "Names that were written on this node.");

    @Override
    public String section() {
        return NAME;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(TITLE, CAPACITY);
    }

    @Override
    public Map<String, String> check(Section section) {
        if (Long.parseLong(section.values().get(CAPACITY.text())) < 1) {
            section.refuseValue(CAPACITY, "at least 1");
        }
        return section.values();
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(SIGNATURES);
    }

    @Override
    public List<DeclaredFunction> functions() {
        return List.of(
                DeclaredFunction.named(Guestbook.READ)
                        .needing(Needs.READ_STATE)
                        .withoutSlot()
                        .unlisted(),
                DeclaredFunction.named(Guestbook.CLEAR).needing(Needs.ADMINISTER));
    }
}
