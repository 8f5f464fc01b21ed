// What is slow, failing or unusual, each with a reason.
import { html, useApi, count, Badge, Empty, Facts, Loaded, Plot, Time } from "hypha";

const FINDINGS_MAX = 50;
const ALERTS_MAX = 10;

export default function Now({ session }) {
  return html`
    <h1>Now</h1>
    ${session.pages.some((it) => it.name === "alerts") && html`<${Alerts} />`}
    <${Loaded} from=${useApi("overview")}>${(now) => html`
      <${Facts} large of=${{
        "Nodes that answer": `${now.nodesAnswering} of ${now.nodes}`,
        "Running tasks": count(now.tasks.running),
        "Waiting for calls": count(now.tasks.waiting),
        Queued: count(now.tasks.queued),
        Ended: count(now.tasksEnded),
      }} />
      <section>${now.findings.length ? html`<${Findings} all=${now.findings} />` : html`<${Calm} now=${now} />`}</section>
      <${Plots} />
      <${Events} />`}
    <//>`;
}

function Alerts() {
  const { alerts = [], total = 0 } = useApi("alerts", { state: "open", limit: ALERTS_MAX }).data ?? {};
  return total > 0 && html`<section>
    <h2>Alerts</h2>
    <ul class="entries">${alerts.map((it) => html`
      <li key=${it.id}>
        ${it.silencedBy ? html`<${Badge} state="silenced" tone="plain" />` : html`<${Badge} state=${it.severity} />`}
        <div><a href="#/alerts/${it.id}"><b>${it.title}</b></a><p class="muted">Since <${Time} of=${it.since} />. ${it.reason}</p></div>
      </li>`)}
    </ul>
    ${total > alerts.length && html`<p class="muted"><a href="#/alerts">and ${total - alerts.length} more</a></p>`}
  </section>`;
}

function Findings({ all }) {
  return html`
    <h2>Needs attention</h2>
    <ul class="entries">${all.slice(0, FINDINGS_MAX).map((it) => html`
      <li key=${it.link + it.title}>
        <${Badge} state=${it.severity} />
        <div><a href="#/${it.link}"><b>${it.title}</b></a><p class="muted">${it.reason}</p></div>
      </li>`)}
    </ul>
    ${all.length > FINDINGS_MAX && html`<p class="muted">and ${all.length - FINDINGS_MAX} more</p>`}`;
}

function Calm({ now: { nodes, nodesAnswering, tasks, tasksEnded } }) {
  if (!nodes) return html`<${Empty} title="The cluster has no workers">Start one with <code>hypha node</code>.<//>`;
  if (!nodesAnswering) return html`<progress aria-label="Asking the nodes" />`;
  if (tasksEnded + tasks.running + tasks.waiting + tasks.queued === 0) {
    return html`<${Empty} title="The cluster is ready, and no task has run yet">
      <a href="#/tasks/new">Run a function</a> from here, or call <code>runtime.spawn</code> in your program.
    <//>`;
  }
  return html`<${Empty} title="Nothing is slow, failing or unusual">See <a href="#/tasks">what runs</a>.<//>`;
}

function Plots() {
  const points = useApi("metrics", { seconds: 300 }).data?.points ?? [];
  return html`<div class="columns">
    <${Plot} title="Tasks" points=${points} series=${[
      { key: "running", label: "running", color: "good" },
      { key: "waiting", label: "waiting", color: "muted" },
      { key: "queued", label: "queued", color: "warn" },
    ]} />
    <${Plot} title="Tasks a second" points=${points} series=${[
      { key: "endedPerSecond", label: "ended" },
      { key: "failedPerSecond", label: "failed", color: "bad" },
    ]} />
  </div>`;
}

function Events() {
  const events = useApi("events", { limit: 10 }).data?.events ?? [];
  return events.length > 0 && html`<section>
    <h2>Latest events</h2>
    <ul class="entries">${events.toReversed().map((it) => html`
      <li key=${it.sequence}><span class="muted"><${Time} of=${it.at} /></span><a href="#/${it.subject}">${it.text}</a></li>`)}
    </ul>
  </section>`;
}
