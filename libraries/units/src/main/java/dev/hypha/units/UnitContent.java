package dev.hypha.units;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// What a version of a unit consists of, as far as a worker knows it.
///
/// @param kind `java` or `wasm`; empty while the worker fetches it
/// @param hash the SHA-256 of its manifest, which has the hashes of all files
/// @param deployed when it was deployed, by the deployer's clock
/// @param bytes the size of all files
/// @param files their names
/// @param options the options of its kind
/// @param functions the names and signatures of its functions, if the worker has ever loaded it
public record UnitContent(
        String kind,
        String hash,
        Instant deployed,
        long bytes,
        List<String> files,
        Map<String, String> options,
        List<String> functions) {}
