import { html, useApi, bytes, count, duration, Badge, Empty, Loaded, Notice, Table } from "hypha";

const TONES = { leader: "good", follower: "plain" };
const WAITERS_SHOWN = 5;

export default function Coordination() {
  return html`
    <h1>Coordination</h1>
    <${Loaded} from=${useApi("coordination")}>${({ algorithm, groups, problems }) => html`
      ${problems.slice(0, 5).map((text) => html`<${Notice}>${text}<//>`)}
      ${algorithm === "none"
        ? html`<section><${Empty} title="No node keeps locks or registers">
            Set <code>coordination.algorithm</code> on the workers.
          <//></section>`
        : html`<${Locks} /><${Groups} algorithm=${algorithm} groups=${groups} />`}`}
    <//>`;
}

function Locks() {
  return html`<section>
    <h2>Locks</h2>
    <${Loaded} from=${useApi("locks")}>${({ locks, total }) => html`
      ${total === 0 && html`<p class="muted">No lock is taken.</p>`}
      <${Table} label="Locks" rows=${locks} id=${(lock) => lock.name} columns=${["Lock", "Token", "Held by", "Waiting, in order"]}
        cells=${({ name, token, holder, waiters }) => [
          name,
          String(token),
          claimant(holder),
          html`${waiters.slice(0, WAITERS_SHOWN).map(claimant)}
            ${waiters.length > WAITERS_SHOWN && html`<small>and ${count(waiters.length - WAITERS_SHOWN)} more</small>`}`,
        ]} />
      ${total > locks.length && html`<p class="muted">and ${count(total - locks.length)} more</p>`}`}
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
