package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.spi.ValueCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A [Failure] as it is stored. Which components are set depends on its kind.
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record StoredFailure(
        String kind,
        @Nullable String code,
        @Nullable String text,
        @Nullable List<String> nodes,
        @Nullable Thrown thrown,
        boolean started,
        boolean abandoned) {

    /// A [ThrowableData].
    public record Thrown(
            String type,
            String message,
            List<String> superclasses,
            boolean givenUp,
            List<Frame> frames,
            Optional<Thrown> cause,
            List<Thrown> suppressed,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            Map<String, String> fields) {
        static Thrown of(ThrowableData data) {
            return new Thrown(
                    data.type(),
                    data.message(),
                    data.superclasses(),
                    data.isGivenUp(),
                    data.frames().stream().map(Frame::of).toList(),
                    data.cause().map(Thrown::of),
                    data.suppressed().stream().map(Thrown::of).toList(),
                    data.fields());
        }

        Thrown withoutFields() {
            return new Thrown(
                    type,
                    message,
                    superclasses,
                    givenUp,
                    frames,
                    cause.map(Thrown::withoutFields),
                    suppressed.stream().map(Thrown::withoutFields).toList(),
                    null);
        }

        ThrowableData data() {
            return new ThrowableData(
                            type,
                            message,
                            frames.stream().map(Frame::element).toList(),
                            cause.map(Thrown::data),
                            suppressed.stream().map(Thrown::data).toList())
                    .knowing(superclasses, givenUp)
                    .withFields(fields == null ? Map.of() : fields);
        }
    }

    /// A line of a stack trace.
    public record Frame(
            String type, String method, @Nullable String file, int line) {
        static Frame of(StackTraceElement at) {
            return new Frame(at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber());
        }

        StackTraceElement element() {
            return new StackTraceElement(type, method, file, line);
        }
    }

    /// Removes the fields of an exception, of its causes and of those that it has suppressed.
    public static Failure withoutFields(Failure failure) {
        return failure instanceof Failure.Threw(var thrown, var node)
                ? new Failure.Threw(Thrown.of(thrown).withoutFields().data(), node)
                : failure;
    }

    public static String write(Failure failure) {
        return Json.write(
                switch (failure) {
                    case Failure.Threw(var thrown, var node) ->
                        new StoredFailure("threw", null, null, List.of(node.name()), Thrown.of(thrown), false, false);
                    case Failure.TimedOut late
                    when late.exceededTimeLimit() ->
                        new StoredFailure(
                                "timed-out",
                                late.phase().name(),
                                late.timeout().toString(),
                                null,
                                Thrown.of(new ThrowableData("", "", late.stack(), Optional.empty(), List.of())),
                                false,
                                false);
                    case Failure.TimedOut(var phase, var timeout) ->
                        new StoredFailure("timed-out", phase.name(), timeout.toString(), null, null, false, false);
                    case Failure.Lost(var node) -> at("lost", null, List.of(node));
                    case Failure.Poisoned(var nodes) -> at("poisoned", null, nodes);
                    case Failure.Denied(var node, var reason) -> at("denied", reason, List.of(node));
                    case Failure.Evicted(var node, var reason) -> at("evicted", reason, List.of(node));
                    case Failure.Cancelled(var started, var abandoned) ->
                        new StoredFailure("cancelled", null, null, null, null, started, abandoned);
                    // The other kinds lead to another run, and are no outcomes.
                    default ->
                        new StoredFailure(
                                "other", failure.code(), failure.message(), null, null, failure.mayHaveRun(), false);
                });
    }

    private static StoredFailure at(String kind, @Nullable String text, List<NodeId> nodes) {
        return new StoredFailure(
                kind, null, text, nodes.stream().map(NodeId::name).toList(), null, false, false);
    }

    /// Damage becomes a failure too: the call has certainly failed.
    public static Failure read(String json) {
        try {
            return Json.read(json, StoredFailure.class).failure();
        } catch (RuntimeException e) {
            return of(Errors.damaged("the call has failed, but its failure cannot be read"), true);
        }
    }

    /// Reads a failure whose exception a caller may make again.
    public static Failure read(String json, ValueCodec values) {
        Failure failure = read(json);
        return failure instanceof Failure.Threw(var thrown, var node)
                ? new Failure.Threw(thrown.decodedBy(values.forStore((_, _) -> {})), node)
                : failure;
    }

    /// The failure of a call whose data is the cause.
    public static Failure of(DurableException e, boolean mayHaveRun) {
        return new Failure.Incompatible(e.code(), Errors.withoutCode(e), mayHaveRun);
    }

    private Failure failure() {
        List<NodeId> at =
                nodes == null ? List.of() : nodes.stream().map(NodeId::new).toList();
        String said = Objects.requireNonNullElse(text, "");
        return switch (kind) {
            case "threw" -> new Failure.Threw(Objects.requireNonNull(thrown).data(), at.getFirst());
            case "timed-out" ->
                thrown != null
                        ? Failure.TimedOut.atTimeLimit(
                                Duration.parse(said), thrown.data().frames())
                        : new Failure.TimedOut(
                                Failure.TimedOut.Phase.valueOf(Objects.requireNonNull(code)), Duration.parse(said));
            case "lost" -> new Failure.Lost(at.getFirst());
            case "poisoned" -> new Failure.Poisoned(at);
            case "denied" -> new Failure.Denied(at.getFirst(), said);
            case "evicted" -> new Failure.Evicted(at.getFirst(), said);
            case "cancelled" -> new Failure.Cancelled(started, abandoned);
            default -> new Failure.Incompatible(Objects.requireNonNull(code), said, started);
        };
    }
}
