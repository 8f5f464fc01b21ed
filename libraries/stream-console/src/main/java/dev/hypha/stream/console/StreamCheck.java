package dev.hypha.stream.console;

import dev.hypha.stream.StreamPreview;
import java.util.List;
import java.util.Optional;

/// A dry run in the API. The fields mean the same as in [StreamPreview].
record StreamCheck(
        String name,
        String delivery,
        List<StreamPreview.PlannedStep> steps,
        Optional<Long> checkpoint,
        List<StateFit> states,
        List<String> notes) {
    record StateFit(String name, StreamPreview.Verdict verdict, Optional<String> reason) {}

    static StreamCheck of(StreamPreview preview) {
        return new StreamCheck(
                preview.name(),
                preview.delivery().word(),
                preview.steps(),
                Optional.of(preview.checkpoint()).filter(number -> number > 0),
                preview.states().stream()
                        .map(it -> new StateFit(
                                it.name(),
                                it.verdict(),
                                Optional.of(it.reason()).filter(text -> !text.isEmpty())))
                        .toList(),
                preview.notes());
    }
}
