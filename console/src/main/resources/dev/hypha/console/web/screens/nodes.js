// The workers, those that are not active first.
import { html, useApi, post, withQuery, bytes, count, duration, short, Action, Badge, Empty, FirstOf, Loaded, Plot, Table, Time } from "hypha";
import { processorPhrases } from "./attempts.js";
import { Connections } from "./connections.js";

const COLUMNS = ["Node", "State", "Slots", "Processors", "Heap", "Version", "Certificate ends", "Actions"];
const ROWS = 30;
const isGone = (node) => node.state === "dead" || node.state === "left";
const releaseOf = ({ release, version }) => (release ? `release ${release.number}${release.commit ? ` (${release.commit})` : ""}` : version);
const failedTasks = (node, name) => withQuery("#/tasks", { node, function: name, show: "failed-attempts" });

export default function Nodes() {
  const points = useApi("metrics").data?.points ?? [];
  return html`
    <div class="row spread"><h1>Nodes</h1><a href="#/tasks/timeline">Timeline by worker</a></div>
    <${Loaded} from=${useApi("nodes")}>${({ nodes, clients }) => html`
      <section>
        ${nodes.every(isGone) && html`<${Empty} title="No worker runs">Start one with <code>hypha node</code>.<//>`}
        <${Table} label="Workers" columns=${COLUMNS} rows=${nodes} id=${(it) => it.name} cells=${cells} />
        ${clients.length > 0 && html`<p class="muted">Clients: ${clients.join(", ")}</p>`}
      </section>
      <${Avoided} nodes=${nodes} />
      <${Failures} nodes=${nodes} />
      <div class="columns">
        <${Plot} title="Busy processors" points=${points} series=${[{ key: "busyProcessors", label: "all workers" }]} />
        <${Plot} title="Heap" points=${points} format=${bytes} series=${[{ key: "heapBytes", label: "all workers" }]} />
      </div>
      <${Connections} workers=${nodes.filter((it) => !isGone(it)).map((it) => it.name)} />`}
    <//>`;
}

function cells(node) {
  const { name, usage, application, processors } = node;
  const failed = node.failures.reduce((sum, it) => sum + it.failedRecently, 0);
  const marks = [...Object.entries(node.labels).map((it) => it.join("=")), ...node.taints];
  const age = Math.max(0, Date.now() - Date.parse(node.started)) / 1000;
  return [
    html`<a href=${withQuery("#/tasks", { node: name })}><b>${name}</b></a><br /><small>${node.endpoints[0]} ${marks.join(" ")}</small>`,
    html`<${Badge} state=${node.state} /> ${node.cordoned && html`<${Badge} state="cordoned" />`}
      ${node.avoidedBy.length > 0 && html` <${Badge} state="avoided" />`}
      ${processors?.stuck && html` <${Badge} state="stuck" />`}
      ${node.silence && html` <${Badge} state="silent" /><br /><small>${node.silence}</small>`}
      ${failed > 0 && html`<br /><small><a href=${failedTasks(name)}>${count(failed)} failed in 5 min</a></small>`}`,
    usage && html`${count(usage.slotsTaken)} of ${count(usage.slots)}<br /><small>${count(usage.queued)} queued</small>
      ${node.limits.map((it) => html`<br /><small>${short(it.function)}, ${count(it.calls)} at once: ${it.reason}</small>`)}`,
    usage && html`${Math.round(100 * usage.cpuLoad)} %
      ${processors && processorPhrases(processors).map((it) => html`<br /><small>${it}</small>`)}
      ${processors?.waitingWorkSeconds > 0 && html`<br /><small>about ${duration(processors.waitingWorkSeconds)} of work waits</small>`}`,
    usage && html`${bytes(usage.heapBytes)}<br /><small>of ${bytes(usage.heapMaxBytes)}</small>`,
    html`${application?.version ?? application?.code} <small>${application?.version && application.code}</small>
      <div><small>Hypha ${releaseOf(node)}<br />started ${duration(age)} ago</small></div>`,
    usage && (node.certificateExpiry ? html`<${Time} of=${node.certificateExpiry} />` : "none reported"),
    !isGone(node) && html`<${Actions} node=${node} />`,
  ];
}

function Avoided({ nodes }) {
  const rows = nodes.flatMap((node) => node.avoidedBy.map((it) => ({ ...it, node: node.name })));
  return rows.length > 0 && html`<section>
    <h2>Avoided nodes</h2>
    <p class="muted">These callers send calls elsewhere. They try the node from time to time, and return to it after one success.</p>
    <${FirstOf} label="avoided nodes" rows=${rows} first=${ROWS}>${(some) => html`
      <${Table} label="Avoided nodes" layout="reasons" columns=${["Function", "Node", "Caller", "Reason"]}
        rows=${some} id=${(it) => `${it.node} ${it.function} ${it.caller}`}
        cells=${(it) => [
          html`<a href=${failedTasks(it.node, it.function)} title=${it.function}>${short(it.function)}</a>`,
          html`<b>${it.node}</b>`,
          it.caller,
          html`<small>${it.reason}</small>`,
        ]} />`}
    <//>
  </section>`;
}

/** Tells a node that fails a function from a function that fails everywhere. */
function Failures({ nodes }) {
  const rows = nodes.flatMap((node) => node.failures.map((it) => ({ ...it, node: node.name })))
    .sort((a, b) => b.failedRecently - a.failedRecently || b.failed - a.failed);
  return rows.length > 0 && html`<section>
    <h2>Failures by node</h2>
    <${FirstOf} label="failures" rows=${rows} first=${ROWS}>${(some) => html`
      <${Table} label="Failures by node" layout="reasons" columns=${["Function", "Node", "In 5 min", "Since its start", "Latest"]}
        rows=${some} id=${(it) => `${it.node} ${it.function}`}
        cells=${(it) => [
          html`<a href=${failedTasks(it.node, it.function)} title=${it.function}>${short(it.function)}</a>`,
          it.node,
          count(it.failedRecently),
          count(it.failed),
          it.latest && html`<small>${it.latest}</small>`,
        ]} />`}
    <//>
  </section>`;
}

function Actions({ node: { name, cordoned } }) {
  const send = (verb) => () => post(`nodes/${encodeURIComponent(name)}/${verb.toLowerCase()}`);
  const toggle = cordoned ? "Uncordon" : "Cordon";
  return html`<div class="row">
    <${Action} label="${toggle} ${name}" run=${send(toggle)}>${toggle}<//>
    <${Action} label="Drain ${name}" danger run=${send("Drain")}
      confirm="${name} will leave the cluster. Tasks that still run there after 30 s are cancelled. Drain it?">Drain<//>
  </div>`;
}
