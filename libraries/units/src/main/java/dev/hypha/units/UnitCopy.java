package dev.hypha.units;

import dev.hypha.NodeId;

/// One version of a unit on one worker.
///
/// @param version such as `shop:2`
/// @param node the worker
/// @param active whether calls that name no version take this one
/// @param state `loaded`; `stored` until its next call; `fetching` its files; `failed`; `untrusted`; or
///     `removed` while calls run
/// @param trouble why it cannot be loaded; otherwise empty
/// @param running the calls and jobs that run or wait in it
/// @param calls how many have begun since the worker started
/// @param content what it consists of
public record UnitCopy(
        String version,
        NodeId node,
        boolean active,
        String state,
        String trouble,
        int running,
        long calls,
        UnitContent content) {}
