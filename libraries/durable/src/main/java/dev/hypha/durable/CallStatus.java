package dev.hypha.durable;

import java.time.Instant;
import java.util.Optional;

/// A durable call at one moment. It contains neither arguments nor result.
///
/// @param id its id. That of a step is `hypha:step/NUMBER/NAME`, that of an occurrence `hypha:schedule/NAME/TIME`
/// @param function the name of its function
/// @param state where it is in its life
/// @param reason why it waits or has failed, as a sentence for people; empty if there is nothing to say
/// @param attempt the number of its current, next or last attempt, from 1
/// @param submitted when it was stored
/// @param due when it, or its next attempt, may start
/// @param ended when it got its outcome
/// @param node the worker that runs it, or ran it last
/// @param parent the id of the call whose step or compensation it is
/// @param limit the name of its limit
/// @param key its key under that limit
public record CallStatus(
        String id,
        String function,
        CallState state,
        String reason,
        int attempt,
        Instant submitted,
        Instant due,
        Optional<Instant> ended,
        Optional<String> node,
        Optional<String> parent,
        Optional<String> limit,
        Optional<String> key) {}
