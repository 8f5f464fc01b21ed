package dev.hypha.samples.stream;

import static dev.hypha.samples.stream.ViewColumns.AT;
import static dev.hypha.samples.stream.ViewColumns.PAGE;

import dev.hypha.stream.Inputs;
import dev.hypha.stream.Outputs;
import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.Windows;
import java.time.Duration;

/// Counts the views of each page in each minute.
record ViewsByPage(Duration disorder, Duration silence) implements StreamProgram {
    @Override
    public void define(Inputs in, Outputs out) {
        in.events("views", View.class)
                .leftOutAfter(silence)
                .timedBy(AT, disorder)
                .keyBy(PAGE)
                .window(Windows.tumbling(Duration.ofMinutes(1)))
                .count("views-by-page")
                .to(out.sink("counts"));
    }
}
