package dev.hypha.ledger.internal.state;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.internal.state.RecordCodec;
import dev.hypha.coordination.internal.state.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The results of each member's last commands, so that a repeated one does not take effect again. They are kept by
/// number and not by time, in pages, so that a round writes few cells.
public final class Outcomes {
    private static final int PAGE = 64;
    private static final int PAGES = 1024;
    private static final String PREFIX = "o/";
    private static final RecordCodec<Page> CODEC = new RecordCodec<>(Page.class);

    private final ChangedCells changes;
    private final Map<String, OfAuthor> authors = new HashMap<>();

    public record Outcome(long id, Result result) {}

    public record Page(List<Outcome> outcomes) {}

    private static final class OfAuthor {
        final NavigableMap<Long, List<Outcome>> pages = new TreeMap<>();
        final Map<Long, Result> byId = new HashMap<>();
        long count;
    }

    Outcomes(StoredCells stored, ChangedCells changes) {
        this.changes = changes;
        stored.below(PREFIX, (key, bytes) -> {
            OfAuthor own = of(key.substring(0, key.indexOf('/')));
            long number = Long.parseLong(key.substring(key.indexOf('/') + 1));
            List<Outcome> page = new ArrayList<>(CODEC.decode(bytes).outcomes());
            own.pages.put(number, page);
            page.forEach(each -> own.byId.put(each.id, each.result));
            own.count = Math.max(own.count, number * PAGE + page.size());
        });
    }

    private OfAuthor of(String author) {
        return authors.computeIfAbsent(author, _ -> new OfAuthor());
    }

    long count(String author) {
        return of(author).count;
    }

    /// Runs a command, unless it has run or may have.
    Result once(String author, LogEntry entry, Supplier<Result> command) {
        OfAuthor own = of(author);
        @Nullable Result earlier = own.byId.get(entry.id());
        if (earlier != null) {
            return explained(earlier);
        } else if (!own.pages.isEmpty() && entry.after() < own.pages.firstKey() * PAGE) {
            return new Result.Refused(
                    CoordinationException.Kind.UNAVAILABLE,
                    "the ledger no longer knows whether this command has taken effect; read what it would change");
        }
        Result result = command.get();
        long number = own.count++ / PAGE;
        List<Outcome> page = own.pages.computeIfAbsent(number, _ -> new ArrayList<>());
        page.add(new Outcome(entry.id(), withoutText(result)));
        own.byId.put(entry.id(), page.getLast().result);
        changes.put(PREFIX + author + "/" + number, () -> CODEC.encode(new Page(page)));
        if (own.pages.size() > PAGES) {
            Map.Entry<Long, List<Outcome>> oldest = own.pages.pollFirstEntry();
            oldest.getValue().forEach(each -> own.byId.remove(each.id));
            changes.remove(PREFIX + author + "/" + oldest.getKey());
        }
        return result;
    }

    /// Messages may differ between releases, and states must not.
    private static Result withoutText(Result result) {
        return switch (result) {
            case Result.Refused(var kind, var _) -> new Result.Refused(kind, "");
            case Result.NotPossible(String message) -> new Result.NotPossible(message.split(" ", 2)[0]);
            default -> result;
        };
    }

    private static Result explained(Result stored) {
        String why = "the ledger has refused the command while its member was away; make it again to see why";
        return switch (stored) {
            case Result.Refused(var kind, var _) -> new Result.Refused(kind, why);
            case Result.NotPossible(String code) -> new Result.NotPossible(code + " " + why);
            default -> stored;
        };
    }
}
