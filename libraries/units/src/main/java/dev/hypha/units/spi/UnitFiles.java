package dev.hypha.units.spi;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A version of a unit on a worker's disk.
///
/// @param version such as `shop:2`
/// @param files the name and the place of each file, in the order of the deployment
/// @param options those for the kind
/// @param settings those for the unit's own code
public record UnitFiles(
        String version,
        List<Map.Entry<String, Path>> files,
        Map<String, String> options,
        Map<String, String> settings) {}
