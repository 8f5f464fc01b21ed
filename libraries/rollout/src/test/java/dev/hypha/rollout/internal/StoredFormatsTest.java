package dev.hypha.rollout.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.rollout.PlanEvent;
import dev.hypha.rollout.RolloutException;
import dev.hypha.rollout.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The first format of what plans store since the second release. Never change these texts.
class StoredFormatsTest {

    @Test
    void aPlanOfTheSecondReleaseKeepsTheBracketsOfItsLists() {
        PlanRecord withoutRules =
                new PlanRecord("p-1", "p", Instant.EPOCH, "p-1", 1, List.of(), Map.of(), List.of(), 0);

        assertEquals(Optional.of(true), PlanRules.of(withoutRules).listsInBrackets());
    }

    @Test
    void rulesAreRead() {
        assertEquals(
                new PlanRules(
                        1,
                        Optional.of(2),
                        Optional.empty(),
                        Map.of(3, new PlanRules.Gate(Duration.ofMinutes(10), true)),
                        Set.of("1e-3"),
                        List.of("a doubt"),
                        Optional.empty()),
                Texts.read("""
                        {"format": 1, "maxFailures": 2, "maxRetries": null, "numerals": ["1e-3"],
                         "gates": {"3": {"delay": "PT10M", "approval": true}}, "warnings": ["a doubt"]}
                        """, PlanRules.class));
    }

    @Test
    void anOwnerIsRead() {
        assertEquals(
                List.of("spiffe://shop/client/orders", "spiffe://shop/client/console"),
                Texts.read("""
                {"format": 1, "chain": ["spiffe://shop/client/orders", "spiffe://shop/client/console"]}
                """, PlanOwners.Stored.class).owner().uris());
    }

    @Test
    void aRequestAndItsAnswerAreRead() {
        PlanRequest.Sender sender =
                new PlanRequest.Sender(Optional.of("spiffe://shop/client/ada"), Optional.of(Duration.ofSeconds(3)));
        assertEquals(
                sender.order("p-1", new TaskInput.Order(TaskInput.Verb.RETRY, true, false, "ada"), Set.of("acme")),
                Texts.read("""
                {"format": 1, "kind": "ORDER", "plan": "p-1", "suffix": "", "tenants": ["acme"],
                 "order": {"verb": "RETRY", "afresh": true, "overwrite": false, "by": "ada"},
                 "sender": {"user": "spiffe://shop/client/ada", "timeout": "PT3S"}}
                """, PlanRequest.class));
        assertEquals(
                new PlanAnswer(1, "no plan", Optional.of(RolloutException.Kind.UNKNOWN), Optional.empty()),
                Texts.read("""
                {"format": 1, "result": "no plan", "refusal": "UNKNOWN", "trouble": null}
                """, PlanAnswer.class));
    }

    @Test
    void aQueryIsRead() {
        assertEquals(
                new PlanQuery(1, PlanQuery.Kind.EVENTS, "p-1", 7, PlanRequest.Sender.ITSELF),
                Texts.read("""
                {"format": 1, "kind": "EVENTS", "plan": "p-1", "after": 7, "sender": {"user": null, "timeout": null}}
                """, PlanQuery.class));
    }

    @Test
    void marksOfATaskAreRead() {
        assertEquals(
                Set.of(TaskRecord.Mark.values()),
                Texts.read("{\"marks\": [\"SKIPPED\", \"APPROVED\", \"HAS_FAILED\"]}", TaskRecord.class)
                        .marks());
    }

    @Test
    void eventsOfPlansAreRead() {
        assertEquals(
                new PlanEventWriter.Phase(1, RolloutState.FAILED, true, 2),
                Texts.read("""
                        {"format": 1, "state": "FAILED", "started": true, "sequence": 2}
                        """, PlanEventWriter.Phase.class));
        assertEquals(
                new PlanEvent("p-1", 2, 0, Instant.EPOCH, PlanEvent.Kind.PLAN_FAILED, Map.of("tasks", "1 failed")),
                Texts.read("""
                        {"plan": "p-1", "sequence": 2, "position": 0, "at": "1970-01-01T00:00:00Z",
                         "kind": "PLAN_FAILED", "details": {"tasks": "1 failed"}}
                        """, PlanEvent.class));
    }
}
