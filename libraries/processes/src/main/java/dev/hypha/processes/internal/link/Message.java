package dev.hypha.processes.internal.link;

import dev.hypha.Failure;
import dev.hypha.core.internal.frames.OutcomeFrame;
import dev.hypha.spi.WireReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A message that was received.
///
/// A child has two [Link]s, because the JVM and native code write to its standard streams. The thread of its functions
/// reads the first one, which saves a switch of threads. The second carries what must arrive while a function runs.
public record Message(Kind kind, WireReader body) {
    public enum Kind {
        // From the node, on the first link.

        /// A [Setup], and the limit of the child's memory. The answer is `READY` or `FAILURE`.
        SETUP,
        /// A [CallHeader], the call's folder, and the arguments. The answer is `RESULT` or `FAILURE`.
        CALL,
        /// Asks an idle child to close its object and to exit.
        END,

        // From the node, on the second link.

        /// The reason why the call is to stop.
        STOP,
        /// The key of a shared value, whether the node has it, and its file or why not.
        SHARED_FILE,

        // From the child.

        READY,
        /// The arguments are decoded. Like `RETURNED`, it is only sent for a call with a time limit.
        BEGUN,
        RETURNED,
        /// Where the function is.
        STACK,
        PROGRESS,
        CHECKPOINT,
        /// The name of a program that the function starts, or an empty text.
        PROGRAM,
        /// How many programs still run, after some have ended.
        PROGRAMS_ENDED,
        /// The key of a shared value that the function waits for.
        SHARED,
        /// A [LogLine].
        LOG,
        /// Bytes of `System.out`.
        OUT,
        /// Bytes of `System.err`.
        ERR,
        /// Why the child should be replaced after this call.
        WORN,
        /// The stack of a thread that has called `System.exit`.
        EXITING,
        RESULT,
        FAILURE
    }

    /// Reads what [MessageWriter#writeFailure] wrote.
    public Failure readFailure() {
        return OutcomeFrame.readFailure(body.readByte(), body);
    }

    public List<String> readTexts() {
        List<String> texts = new ArrayList<>();
        for (int left = body.readVarInt(); left > 0; left--) {
            texts.add(body.readText());
        }
        return List.copyOf(texts);
    }

    public Map<String, String> readMap() {
        Map<String, String> map = new HashMap<>();
        for (int left = body.readVarInt(); left > 0; left--) {
            map.put(body.readText(), body.readString());
        }
        return Collections.unmodifiableMap(map);
    }
}
