package dev.hypha.samples.stream;

import dev.hypha.stream.StreamProgram;
import dev.hypha.stream.spi.StreamExtension;
import dev.hypha.text.Options;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Gives the programs of the samples their names in job files. It is listed in `META-INF/services`.
public final class SamplePrograms implements StreamExtension {
    /// For the service loader.
    public SamplePrograms() {}

    @Override
    public Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of(
                "views-by-page",
                options -> new ViewsByPage(
                        options.duration("disorder", Duration.ofSeconds(5)),
                        options.duration("silence", Duration.ofSeconds(30))),
                "shop-traffic",
                _ -> new ShopTraffic(),
                "components",
                options -> new Components(
                        Optional.of(options.text("folder", ""))
                                .filter(path -> !path.isEmpty())
                                .map(Path::of),
                        options.number("graph-workers", 1, 256, 1)),
                "auctions",
                _ -> new Auctions());
    }
}
