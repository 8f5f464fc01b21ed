package dev.hypha;

import dev.hypha.spi.ValueCodec;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A throwable as data: a remote exception is never deserialized, so its class need not exist here.
///
/// @param type the binary name of its class
/// @param message its message, empty if it has none
/// @param frames its stack, innermost first, without the runtime's own frames below the function
/// @param cause its cause, if any
/// @param suppressed the throwables that it suppressed
public record ThrowableData(
        String type,
        String message,
        List<StackTraceElement> frames,
        Optional<ThrowableData> cause,
        List<ThrowableData> suppressed) {
    /// Of a long chain of causes, this number is kept at each end.
    public static final int CAUSE_DEPTH_MAX = 16;

    /// The maximum number of frames that are kept of one throwable.
    public static final int FRAMES_MAX = 256;

    private static final Pattern ATTEMPT = Pattern.compile("\\[attempt (\\d{1,9})]");

    /// Copies the lists.
    public ThrowableData {
        frames = NotedFrames.copyOf(frames);
        suppressed = List.copyOf(suppressed);
    }

    /// The throwable as data, including its causes and suppressed throwables: at most 256 in all, with messages of at
    /// most 65,536 characters. It succeeds whatever the methods of the throwable throw.
    ///
    /// @param thrown a throwable
    /// @return the data
    public static ThrowableData of(Throwable thrown) {
        return ThrowableCopy.of(thrown, null);
    }

    /// The throwable as data, like [#of], but with all fields that could be arguments. For runtimes.
    ///
    /// @param thrown a throwable
    /// @param values the codec of the function that has thrown it
    /// @return the data
    public static ThrowableData encoded(Throwable thrown, ValueCodec values) {
        return ThrowableCopy.of(thrown, values);
    }

    /// The same throwable, whose fields and those of its causes a codec will read. Nothing is read before
    /// [CallFailedException#thrown] asks for it. For runtimes.
    ///
    /// @param values the codec of the caller
    /// @return the data, which refers to the codec only if a field needs it
    public ThrowableData decodedBy(ValueCodec values) {
        return new ThrowableData(
                type,
                message,
                FieldValues.needCodec(fields())
                        ? new NotedFrames(frames, superclasses(), NotedFrames.isGivenUp(frames), fields(), values)
                        : frames,
                cause.map(each -> each.decodedBy(values)),
                suppressed);
    }

    /// The same throwable with an additional outermost frame, which describes the hop of the call to its node.
    ///
    /// @param node where it ran
    /// @param attempt the number of the attempt, from 1
    /// @param task the task
    /// @return the data with the hop's line
    public ThrowableData withHop(NodeId node, int attempt, TaskId task) {
        List<StackTraceElement> stitched = new ArrayList<>(frames);
        stitched.add(new StackTraceElement("[node " + node + "]", "[attempt " + attempt + "]", "task " + task, -1));
        return new ThrowableData(
                type,
                message,
                new NotedFrames(
                        stitched, superclasses(), NotedFrames.isGivenUp(frames), fields(), NotedFrames.codec(frames)),
                cause,
                suppressed);
    }

    /// The names of the classes that its class extends.
    ///
    /// @return the nearest first, [Throwable] last; empty if it comes from a node of the first release, which does
    ///     not send them
    public List<String> superclasses() {
        return NotedFrames.superclasses(frames);
    }

    /// Whether it is an instance of a class or of one of its subclasses, as far as that is known here. No class
    /// is loaded.
    ///
    /// @param className the class's name: `java.io.IOException`. Packages at the front may be left out, and a
    ///     nested class may follow its outer one after `.` or `$`
    /// @return true if it is
    public boolean isA(String className) {
        return isNamed(type, className) || superclasses().stream().anyMatch(each -> isNamed(each, className));
    }

    private static boolean isNamed(String type, String asked) {
        String name = type.replace('$', '.');
        String end = asked.replace('$', '.');
        return name.endsWith(end)
                && (name.length() == end.length() || name.charAt(name.length() - end.length() - 1) == '.');
    }

    /// Whether it, or one of its causes, is an instance of a class or of one of its subclasses.
    ///
    /// @param className as for [#isA]
    /// @return true if one is
    public boolean isOrWasCausedBy(String className) {
        return isA(className) || (cause.isPresent() && cause.get().isOrWasCausedBy(className));
    }

    /// Whether it, or one of its causes, is the [CallFailedException] of a call that was given up: it was tried
    /// as often as its own policy allows, or its failure was excepted from retries.
    ///
    /// @return true if one is; false if that call was made on a node of the first release, which does not
    ///     send this
    public boolean isGivenUp() {
        return NotedFrames.isGivenUp(frames)
                || (cause.isPresent() && cause.get().isGivenUp());
    }

    /// The same throwable with additional facts that its node has sent. For runtimes.
    ///
    /// @param known the names of the classes that its class extends, the nearest first
    /// @param givenUp whether it is the [CallFailedException] of a call that was given up
    /// @return the data with both facts
    public ThrowableData knowing(List<String> known, boolean givenUp) {
        return new ThrowableData(
                type,
                message,
                new NotedFrames(frames, known, givenUp, fields(), NotedFrames.codec(frames)),
                cause,
                suppressed);
    }

    /// The values of its fields, from which [CallFailedException#thrown] makes it again. For runtimes. They may be
    /// secret, so never log them.
    ///
    /// @return texts by path; empty if it has no fields, or its node has not sent them
    public Map<String, String> fields() {
        return NotedFrames.fields(frames);
    }

    /// The same throwable with the fields that its node has sent. For runtimes.
    ///
    /// @param sent as [#fields] gave them
    /// @return the data with these
    public ThrowableData withFields(Map<String, String> sent) {
        return new ThrowableData(
                type,
                message,
                new NotedFrames(frames, superclasses(), NotedFrames.isGivenUp(frames), sent, NotedFrames.codec(frames)),
                cause,
                suppressed);
    }

    /// The attempt in which it was thrown, by its last [hop][#withHop].
    ///
    /// @return from 1; 0 if it has no hop
    public int attempt() {
        if (frames.isEmpty()) {
            return 0;
        }
        Matcher attempt = ATTEMPT.matcher(frames.getLast().getMethodName());
        return attempt.matches() ? Integer.parseInt(attempt.group(1)) : 0;
    }

    /// The text that `printStackTrace` would print: with causes, suppressed throwables, and the hops between
    /// nodes.
    ///
    /// @return several lines
    public String stackTrace() {
        StringWriter text = new StringWriter();
        new RemoteCause(this).printStackTrace(new PrintWriter(text, true));
        return text.toString();
    }

    /// The first line that a stack trace would have.
    ///
    /// @return type and message
    public String headline() {
        return message.isEmpty() ? type : type + ": " + message;
    }
}
