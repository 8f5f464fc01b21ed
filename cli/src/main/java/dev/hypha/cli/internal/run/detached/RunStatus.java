package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// How far a detached run is.
///
/// @param folder its working folder
/// @param progress the counts of its calls; empty until `main` has begun
/// @param variables the names of `--env`
public record RunStatus(
        String name,
        State state,
        Optional<End> end,
        Instant started,
        String folder,
        String progress,
        List<String> variables) {

    /// The names are stored and printed in lower case.
    public enum State {
        /// Its head job waits for a node.
        QUEUED,
        RUNNING,
        SUCCEEDED,
        FAILED,
        /// `hypha runs stop` has ended it.
        STOPPED,
        /// A signal, or the end of its machine.
        KILLED;

        static State of(String name) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }
    }

    /// How a run has ended.
    ///
    /// @param at for a run that could not note its end, its last sign of life
    public record End(int exitCode, Instant at) {
        /// The exit codes of a shell for a process that these signals have ended.
        static final int SIGKILL = 137;

        static final int SIGTERM = 143;
    }

    static RunStatus of(JsonObject json) {
        return new RunStatus(
                json.text("name"),
                State.of(json.text("state")),
                json.has("exitCode")
                        ? Optional.of(new End((int) json.number("exitCode"), Instant.parse(json.text("ended"))))
                        : Optional.empty(),
                Instant.parse(json.text("started")),
                json.text("folder"),
                json.text("progress"),
                json.texts("variables"));
    }

    /// Also the form of `-o json`.
    public Map<String, Object> json() {
        JsonObject json = JsonObject.empty()
                .set("name", name)
                .set("state", DisplayText.lower(state))
                .set("started", started.toString());
        end.ifPresent(it -> json.set("ended", it.at.toString()).set("exitCode", it.exitCode));
        return json.set("folder", folder)
                .set("progress", progress)
                .set("variables", variables)
                .fields();
    }
}
