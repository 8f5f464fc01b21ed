// How an attempt of a task appears in lists and timelines.
import { html, count, duration, Badge } from "hypha";

export const isFailure = (outcome) => Boolean(outcome) && !["succeeded", "cancelled", "moved"].includes(outcome);

/** How an attempt has ended, or else what it does. */
export function Outcome({ of: attempt }) {
  return attempt.suspended ? html`<${Badge} state="suspended" tone="plain" />` : html`<${Badge} state=${attempt.outcome ?? attempt.state} />`;
}

export function TaskLink({ task }) {
  return html`<a href="#/tasks/${task.id}">${task.name ?? task.id}</a>${task.attempt > 1 && html` <small>attempt ${task.attempt}</small>`}`;
}

export const USES = {
  computes: "computes", waits_by_itself: "waits by itself", waits_for_calls: "waits for its calls", waits_for_processor: "waits for a processor",
};

export function ProcessorUse({ task }) {
  return task?.processorUse && html`<small>${USES[task.processorUse]}</small>`;
}

/** What the calls of a worker do, as short phrases. */
export function processorPhrases({ computing, waitingByThemselves, waitingForProcessor, abandoned }, parents = 0) {
  return [
    [computing, USES.computes, "compute"],
    [waitingByThemselves - parents, USES.waits_by_itself, "wait by themselves"],
    [parents, USES.waits_for_calls, "wait for their calls"],
    [waitingForProcessor, USES.waits_for_processor, "wait for a processor"],
    [abandoned, "is abandoned", "are abandoned"],
  ].filter(([calls]) => calls > 0).map(([calls, one, many]) => `${count(calls)} ${calls === 1 ? one : many}`);
}

export function Progress({ of: { done, total, message } }) {
  return html`${total > 0 && html`<progress aria-label="Progress" value=${done} max=${total} /> `}
    <small>${count(done)}${total > 0 && ` of ${count(total)}`} ${message}</small>`;
}

/** The queued and the running time of an attempt, on an axis of span seconds. It ends gap seconds before the axis does. */
export function Bar({ task: { ageSeconds, queuedSeconds, outcome, state, suspended }, span, gap = 0 }) {
  const width = (seconds) => ({ width: `${(100 * seconds) / Math.max(span, 0.001)}%` });
  const ran = Math.max(0, ageSeconds - queuedSeconds);
  const label = `queued for ${duration(queuedSeconds)}, ran for ${duration(ran)}`;
  return html`<span class="bar" role="img" aria-label=${label} title=${label}>
    <i class="warn" style=${width(queuedSeconds)} />
    ${!["queued", "placing"].includes(state) && html`
      <i class="ran ${isFailure(outcome) ? "bad" : state === "waiting" || suspended ? "plain" : "good"}" style=${width(ran)} />`}
    <i style=${width(gap)} />
  </span>`;
}
