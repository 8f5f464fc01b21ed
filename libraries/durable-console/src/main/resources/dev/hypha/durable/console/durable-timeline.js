// What a workflow has done and waited for.
import { html, count, duration, timeText, Notice, Table, Time } from "hypha";
import { TONES, listOf, Link, State } from "./durable-parts.js";

/** The most entries of each group that a worker sends. */
const ENTRIES_MAX = 1000;
const GROUPS = { "sleeps and signals": ["sleep", "signal", "first"], messages: ["message"], compensations: ["compensation"], markers: ["marker"] };

export function Waits({ waits, timeline }) {
  if (waits.length === 0 || !timeline) return null;
  const firsts = new Set(timeline.activities.filter((it) => it.kind === "first").map((it) => it.name));
  const kindOf = (wait) => (wait.signal ? "signal" : wait.received || firsts.has(wait.name) ? "first of several" : "sleep");
  return html`<section>
    <h2>Sleeps and signals</h2>
    <${Table} label="Sleeps and signals" rows=${waits} columns=${["Name", "Kind", "Until", "State"]}
      cells=${(it) => [it.name, kindOf(it), it.until && html`<${Time} of=${it.until} />`, it.received ? "received" : it.over ? "over" : "waiting"]} />
    ${waits.length >= ENTRIES_MAX && html`<p class="muted">Only ${count(ENTRIES_MAX)} are listed, the open ones first.</p>`}
  </section>`;
}

function Gaps({ activities, call: { status, stepCount } }) {
  const number = (kinds) => activities.filter((it) => kinds.includes(it.kind)).length;
  const steps = number(["step"]);
  const full = Object.keys(GROUPS).filter((name) => number(GROUPS[name]) >= ENTRIES_MAX);
  return html`
    ${steps >= ENTRIES_MAX && stepCount > steps && html`<${Notice}>The timeline lacks the first ${count(stepCount - steps)} of ${count(stepCount)} steps. <a href=${listOf({ parent: status.id })}>The list of steps</a> has all.<//>`}
    ${full.map((name) => html`<${Notice}>The timeline has only ${count(ENTRIES_MAX)} of the ${name}, and may lack others.<//>`)}`;
}

export function Timeline({ of: { activities, now, senders }, call }) {
  if (activities.length === 0) return null;
  const endOf = (it) => Date.parse(it.ended ?? now);
  const begin = Date.parse(call.status.submitted);
  const end = Math.max(begin + 1, ...activities.filter((it) => it.began).map(endOf));
  const width = (millis) => ({ width: `${(100 * millis) / (end - begin)}%` });
  return html`<section>
    <h2>Timeline</h2>
    <${Gaps} activities=${activities} call=${call} />
    <${Table} label="Timeline" layout="even" rows=${activities} id=${(it) => `${it.kind} ${it.name} ${it.state === "false"}`} columns=${["Name", "Kind", "State", "Time", "Timeline"]}
      cells=${(it) => {
        const millis = Math.max(0, endOf(it) - Date.parse(it.began));
        const label = it.began && `from ${timeText(it.began)}${it.ended ? ` to ${timeText(it.ended)}` : ""}`;
        return [
          it.id ? html`<${Link} id=${it.id}>${it.name}<//>` : it.name,
          it.kind === "first" ? "first of several" : it.kind,
          html`<${State} of=${it.state} />${it.kind === "signal" && Object.hasOwn(senders, it.name) && html`<div><small>from ${senders[it.name]}</small></div>`}`,
          it.began && duration(millis / 1000),
          it.began && html`<span class="bar" role="img" aria-label=${label} title=${label}>
            <i class="ran ${it.id ? TONES[it.state] ?? "plain" : "plain"}" style=${width(millis)} /><i style=${width(end - endOf(it))} />
          </span>`,
        ];
      }} />
  </section>`;
}
