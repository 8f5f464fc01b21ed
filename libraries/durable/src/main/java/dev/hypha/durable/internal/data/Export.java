package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/// The rows of a workflow at one moment. The names of the components are a file format, so add only optional ones.
///
/// @param id the call that was asked for
/// @param time that of the store's clock
/// @param calls the call, those above it, and all steps of these, in the order of their numbers
public record Export(int format, String id, Instant time, List<Call> calls) {
    public static final int FORMAT = 1;

    private static final String CODE = "HYP-DUR-043";

    public Export {
        requireAll(id, time, calls);
        if (calls.stream().noneMatch(each -> each.id.equals(id))) {
            throw new IllegalArgumentException("it lacks the call '" + id + "'");
        }
    }

    /// A row of `calls`, with those of the other tables that have its number.
    ///
    /// @param functionId a string in JSON, whose tools round large numbers
    /// @param live present until it has ended
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Call(
            @JsonProperty(required = true) long seq,
            String id,
            OptionalLong parent,

            @JsonProperty(required = true) @JsonFormat(shape = JsonFormat.Shape.STRING)
            long functionId,

            String function,
            String unit,
            String options,
            CheckedBytes arguments,
            Optional<String> lane,
            String callers,
            long submitted,
            long due,
            int attempt,
            Optional<Live> live,
            Optional<Ending> ending,
            List<Row> waits) {
        public Call {
            requireAll(id, function, unit, options, callers, waits);
            arguments = Objects.requireNonNullElse(arguments, CheckedBytes.MISSING);
            waits = List.copyOf(waits);
        }

        public boolean hasSucceeded() {
            return ending.filter(it -> it.state.equals(CallState.SUCCEEDED.name()))
                    .isPresent();
        }
    }

    /// What a replay needs of a row of `queue`.
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Live(Optional<String> waiting, Optional<CheckedBytes> checkpoint) {}

    /// A row of `outcomes`.
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Ending(String state, long ended, Optional<CheckedBytes> result, Optional<String> failure) {
        public Ending {
            requireAll(state);
        }
    }

    /// A row of `waits`.
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Row(String kind, String name, OptionalLong expires, Optional<String> value, String state) {
        public Row {
            requireAll(kind, name, state);
        }
    }

    private record Header(int format) {}

    private static void requireAll(Object... fields) {
        if (Stream.of(fields).anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException("a field is missing");
        }
    }

    /// Reads the JSON of an export.
    ///
    /// @param source names it in a message
    /// @throws DurableException if it is damaged, or of a later release
    public static Export read(String json, String source) {
        try {
            int format = Json.read(json, Header.class).format;
            if (format > FORMAT) {
                throw refusal(source + " has the format " + format + ", and this release reads only " + FORMAT
                        + "; use the release of Hypha that has written it, or a later one");
            } else if (format < 1) {
                throw new IllegalArgumentException("it names no format");
            }
            return Json.read(json, Export.class);
        } catch (IllegalArgumentException e) {
            throw damaged(source, String.valueOf(e.getMessage()));
        }
    }

    public static DurableException damaged(String source, String why) {
        return refusal(source + " is no export of a workflow, or is damaged (" + why
                + "); write it again with 'hypha durable export'");
    }

    public static DurableException refusal(String message) {
        return new DurableException(DurableException.Kind.INVALID, CODE, message);
    }

    /// The call that was asked for, and then the unfinished calls below it, each after its parent.
    public List<Call> askedAndUnfinishedBelow() {
        List<Call> found = new ArrayList<>();
        Set<Long> tree = new HashSet<>();
        for (Call each : calls) {
            if (each.id.equals(id)) {
                tree.add(each.seq);
                found.add(each);
            } else if (each.parent.stream().anyMatch(tree::contains)) {
                tree.add(each.seq);
                each.live.ifPresent(_ -> found.add(each));
            }
        }
        return found;
    }

    /// Writes one line of JSON.
    ///
    /// @throws DurableException if that would have more than so many characters
    public String write(int lengthMax) {
        String json = Json.write(this);
        if (json.length() > lengthMax) {
            throw refusal("the export of '" + id + "' has " + json.length() + " bytes, and a worker sends at most "
                    + lengthMax + "; open the store itself, as with --url or --path");
        }
        return json;
    }
}
