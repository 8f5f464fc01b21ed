package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.stream.StepProgress;
import dev.hypha.stream.StreamPreview;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamStatus;
import java.util.LinkedHashMap;
import java.util.Map;

/// Converts streams to JSON, with the fields of [GraphJobJson] where both have them. Unknown values are omitted.
final class StreamJobJson {
    private StreamJobJson() {}

    static Map<String, Object> of(StreamStatus job, String owner) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("id", job.id());
        tree.put("name", job.name());
        tree.put("kind", "stream");
        if (!owner.isEmpty()) {
            tree.put("owner", owner);
        }
        tree.put("state", DisplayText.lower(job.state()));
        tree.put("delivery", job.delivery().word());
        tree.put("submitted", job.submitted().toString());
        tree.put("attempt", job.attempt());
        job.driver().ifPresent(node -> tree.put("driver", node));
        tree.put("workers", job.workers());
        tree.put("progress", progress(job.progress()));
        job.failure().ifPresent(reason -> tree.put("failure", reason));
        return tree;
    }

    private static Map<String, Object> progress(StreamProgress progress) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("phase", DisplayText.lower(progress.phase()));
        tree.put("events", progress.events());
        tree.put("rate", progress.rate());
        tree.put("published", progress.published());
        tree.put("late", progress.late());
        tree.put("broken", progress.broken());
        progress.eventTime().ifPresent(time -> tree.put("event_time", time.toString()));
        if (progress.checkpoint() > 0) {
            tree.put("checkpoint", progress.checkpoint());
        }
        progress.checkpointAt().ifPresent(time -> tree.put("checkpoint_at", time.toString()));
        tree.put("recoveries", progress.recoveries());
        tree.put("steps", progress.steps().stream().map(StreamJobJson::work).toList());
        return tree;
    }

    private static Map<String, Object> work(StepProgress step) {
        Map<String, Object> tree =
                step(new StreamPreview.PlannedStep(step.index(), step.kind(), step.name(), step.inputs()));
        tree.put("in", step.in());
        tree.put("out", step.out());
        tree.put("aside", step.aside());
        tree.put("rate", step.rate());
        tree.put("load", step.load());
        step.nextDue().ifPresent(time -> tree.put("next_due", time.toString()));
        step.heldBy().ifPresent(reason -> tree.put("held_by", reason));
        return tree;
    }

    private static Map<String, Object> step(StreamPreview.PlannedStep step) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("index", step.index());
        tree.put("kind", step.kind());
        tree.put("name", step.name());
        tree.put("inputs", step.inputs());
        return tree;
    }

    static Map<String, Object> preview(StreamPreview preview) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", preview.name());
        tree.put("kind", "stream");
        tree.put("delivery", preview.delivery().word());
        tree.put("steps", preview.steps().stream().map(StreamJobJson::step).toList());
        if (preview.checkpoint() > 0) {
            tree.put("checkpoint", preview.checkpoint());
        }
        tree.put("states", preview.states().stream().map(StreamJobJson::state).toList());
        tree.put("notes", preview.notes());
        return tree;
    }

    private static Map<String, Object> state(StreamPreview.State state) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", state.name());
        tree.put("verdict", DisplayText.lower(state.verdict()));
        if (!state.reason().isEmpty()) {
            tree.put("reason", state.reason());
        }
        return tree;
    }
}
