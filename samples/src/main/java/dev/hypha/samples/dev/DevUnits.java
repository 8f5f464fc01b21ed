package dev.hypha.samples.dev;

import dev.hypha.DistributedRuntime;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.UnitException;
import dev.hypha.units.Units;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Deploys the files of `hypha dev --unit`, and again whenever they change. For one thread.
final class DevUnits {
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final Units units;
    private final DeployKey key;
    private final List<Watched> watched;

    /// The files of one unit.
    static final class Watched {
        private final String name;
        private final Path[] files;
        private List<String> seen = List.of();
        private List<String> deployed = List.of();
        private int versions;
        private final List<String> earlier = new ArrayList<>();

        /// @param option `NAME=FILE:FILE`, or a file whose name is that of the unit
        /// @throws IllegalArgumentException if it names no unit
        Watched(String option) {
            String[] parts = option.split("=", 2);
            files = Stream.of(parts[parts.length - 1].split(File.pathSeparator, -1))
                    .map(Path::of)
                    .toArray(Path[]::new);
            name = parts.length == 2
                    ? parts[0]
                    : String.valueOf(files[0].getFileName())
                            .toLowerCase(Locale.ROOT)
                            .replaceFirst("(-\\d|\\.).*", "");
            var _ = Deployment.of(name + ":1", files);
        }

        private List<String> stamps() {
            List<String> stamps = new ArrayList<>();
            for (Path root : files) {
                try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                    all.map(Path::toFile)
                            .forEach(each -> stamps.add(each + " " + each.length() + " " + each.lastModified()));
                } catch (IOException | UncheckedIOException e) {
                    stamps.add(root + " is missing");
                }
            }
            return stamps;
        }
    }

    DevUnits(DistributedRuntime runtime, DeployKey key, List<Watched> watched) {
        this.units = Units.of(runtime);
        this.key = key;
        this.watched = watched;
    }

    void watch() {
        try {
            while (true) {
                for (Watched each : watched) {
                    List<String> now = each.stamps();
                    if (now.equals(each.seen) && !now.equals(each.deployed)) { // the build has finished writing
                        each.deployed = now;
                        deploy(each);
                    }
                    each.seen = now;
                }
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            // The cluster ends.
        }
    }

    private void deploy(Watched unit) throws InterruptedException {
        String version = unit.name + ":" + ++unit.versions;
        try {
            units.deploy(Deployment.of(version, unit.files), key);
            unit.earlier.add(version);
            units.activateAcceptingChanges(version, key);
            System.out.println(version + " is active; call it with .in(\"" + unit.name + "\")");
        } catch (UnitException e) {
            System.out.println(version + " is refused: " + e.getMessage());
            return;
        }
        for (String old : List.copyOf(unit.earlier.subList(0, unit.earlier.size() - 1))) {
            try {
                units.remove(old, key, Duration.ZERO);
                unit.earlier.remove(old);
            } catch (UnitException e) {
                // It still has calls, and is removed after the next change.
            }
        }
    }
}
