import { html, useApi, useLimit, useState, bytes, count, duration, Badge, Empty, FirstOf, Loaded, More, Notice, Search, Table } from "hypha";

const TONES = { leader: "good", follower: "plain" };
const PROBLEMS_SHOWN = 5;
const WAITERS_SHOWN = 5;

export default function Coordination() {
  return html`
    <h1>Coordination</h1>
    <${Loaded} from=${useApi("coordination")}>${({ algorithm, groups, problems }) => html`
      <${FirstOf} label="problems" rows=${problems} first=${PROBLEMS_SHOWN}>${(some) => some.map((text) => html`<${Notice}>${text}<//>`)}<//>
      ${algorithm === "none"
        ? html`<section><${Empty} title="No node keeps locks or registers">
            Set <code>coordination.algorithm</code> on the workers.
          <//></section>`
        : html`<${Locks} /><${Groups} algorithm=${algorithm} groups=${groups} />`}`}
    <//>`;
}

function Locks() {
  const [part, setPart] = useState("");
  const [limit, raise] = useLimit();
  return html`<section>
    <div class="row spread"><h2>Locks</h2><${Search} label="Name of the lock" value=${part} set=${setPart} /></div>
    <${Loaded} from=${useApi("locks", { name: part, limit })}>${({ locks, total }) => html`
      ${total === 0 && html`<p class="muted">${part ? "No lock that is taken has such a name." : "No lock is taken."}</p>`}
      <${Table} label="Locks" rows=${locks} id=${(lock) => lock.name} columns=${["Lock", "Token", "Held by", "Waiting, in order"]}
        cells=${({ name, token, holder, waiters }) => [
          html`<span class="spaces">${name}</span>`,
          String(token),
          claimant(holder),
          html`<${FirstOf} label="waiters of ${name}" rows=${waiters} first=${WAITERS_SHOWN}>${(some) => some.map(claimant)}<//>`,
        ]} />
      <${More} label="locks" shown=${locks.length} total=${total} raise=${raise} />`}
    <//>
  </section>`;
}

function claimant({ node, task, age }) {
  return html`<div>
    ${task ? html`<a href="#/tasks/${encodeURIComponent(task)}">a task on ${node}</a>` : node} <small>for ${duration(age)}</small>
  </div>`;
}

function Groups({ algorithm, groups }) {
  const rows = groups.flatMap(({ number, term, replicas }) => replicas.map((replica) => ({ number, term, ...replica })));
  return html`<section>
    <h2>Groups</h2>
    ${algorithm === "single" && html`<p class="muted">One node keeps the state in its memory, and loses it when it stops.</p>`}
    <${Table} label="Groups" rows=${rows} id=${(row) => `${row.number} ${row.member}`}
      columns=${["Group", "Term", "Node", "Role", "Applied", "Lag", "On disk", "Digest"]}
      cells=${(row) => [
        row.number,
        row.term,
        row.node,
        html`<${Badge} state=${row.role} tone=${TONES[row.role] ?? "bad"} />`,
        ...[count(row.applied), count(row.lag), bytes(row.logBytes)].map((it) => row.role !== "unreachable" && it),
        row.digest && html`<code>${row.digest.slice(0, 12)}</code> <small>at ${count(row.checked)}</small>`,
      ]} />
  </section>`;
}
