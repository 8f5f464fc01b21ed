import { html, useApi, bytes, count, short, Badge, Empty, Loaded, Table, Time } from "hypha";

const words = (reason) => reason.replaceAll("_", " ");
const owner = (child) => short(child.className) + (child.unit && ` in ${child.unit}`);
const memory = (child) => `${bytes(child.residentBytes)} of ${bytes(child.limitBytes)}`;
const task = (child) => child.task && html`<a href="#/tasks/${child.task}">${child.task}</a>`;
const rowsOf = (workers, field) => workers.flatMap((worker) => worker[field].map((row) => ({ node: worker.node, ...row })));

export default function Processes() {
  const list = useApi("processes");
  return html`<h1>Processes</h1><${Loaded} from=${list}>${(answer) => html`<${Report} ...${answer} />`}<//>`;
}

function Report({ nodes, missing }) {
  const workers = Object.entries(nodes).map(([node, report]) => ({ node, ...report }));
  const ended = rowsOf(workers, "lastEnded").sort((a, b) => new Date(b.at) - new Date(a.at));
  return html`
    <${Running} rows=${rowsOf(workers, "children")} />
    ${ended.length > 0 && html`<${Ended} rows=${ended} />`}
    <${Workers} rows=${workers} missing=${missing} />`;
}

function Running({ rows }) {
  return html`<section>
    <h2>Running</h2>
    ${rows.length === 0 && html`<${Empty} title="No child processes">The functions of a class with <code>@OwnProcess</code> run in JVMs that can be killed.<//>`}
    <${Table} label="Running processes" rows=${rows} id=${(it) => `${it.node}/${it.pid}`}
      columns=${["Class", "Worker", "Process", "State", "Memory", "Calls", "Task"]}
      cells=${(it) => [owner(it), it.node, it.pid, it.state, memory(it), count(it.calls), task(it)]} />
  </section>`;
}

function Ended({ rows }) {
  const why = (it) => html`<${Badge} state=${words(it.reason)} tone=${it.fault ? "bad" : "plain"} /><div>${it.detail}</div>`;
  return html`<section>
    <h2>Ended lately</h2>
    <${Table} label="Ended processes" rows=${rows} id=${(it) => `${it.node}/${it.child.pid}`}
      columns=${["Class", "Worker", "Ended", "Why", "Memory", "Calls", "Task"]}
      cells=${(it) => [owner(it.child), it.node, html`<${Time} of=${it.at} />`, why(it), memory(it.child), count(it.child.calls), task(it.child)]} />
  </section>`;
}

function Workers({ rows, missing }) {
  const sum = (worker, field) => bytes(worker.children.reduce((all, child) => all + child[field], 0));
  const ends = (worker) => Object.entries(worker.endedByReason).filter(([, number]) => number > 0);
  return html`<section>
    <h2>Workers</h2>
    <${Table} label="Workers" rows=${rows} id=${(it) => it.node} columns=${["Worker", "Resident", "Reserved", "Budget", "Ended since its start"]}
      cells=${(it) => [it.node, sum(it, "residentBytes"), sum(it, "limitBytes"), bytes(it.budgetBytes),
        ends(it).map(([reason, number]) => `${count(number)} ${words(reason)}`).join(", ")]} />
    ${Object.entries(missing).map(([node, why]) => html`<p key=${node} class="muted">${node} is left out: ${why}</p>`)}
  </section>`;
}
