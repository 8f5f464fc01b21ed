package dev.hypha.stream;

/// The steps of a stream job.
///
/// ```java
/// StreamProgram viewsByPage = (in, out) -> in.events("views", View.class)
///         .timedBy(AT, Duration.ofSeconds(5))
///         .keyBy(PAGE)
///         .window(Days.in(ZoneId.of("Europe/Berlin")))
///         .count("views-by-page")
///         .to(out.sink("counts"));
/// ```
@FunctionalInterface
public interface StreamProgram {
    /// Describes the steps. It is called on every node that takes part, and must describe the same steps each time.
    void define(Inputs in, Outputs out);
}
