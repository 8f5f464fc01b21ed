import { html, useApi, count, Badge, Empty, Facts, Loaded, Table } from "hypha";

export default function Ledgers() {
  const all = useApi("ledgers");
  return html`<h1>Ledgers</h1>
    <${Loaded} from=${all}>${({ ledgers, missing }) => html`
      ${ledgers.length + Object.keys(missing).length === 0 && html`<section>
        <${Empty} title="No ledger"><code>hypha ledger run</code> starts your organisation's member.<//>
      </section>`}
      ${Object.entries(missing).map(([name, why]) => html`<p key=${name}>${name} does not answer: ${why}</p>`)}
      ${ledgers.map((it) => html`<${Ledger} key=${it.id} ...${it} />`)}`}<//>`;
}

function Ledger({ name, id, member, state, serving, signedRound, roster, members, spaces, proposals }) {
  const total = members.reduce((sum, it) => sum + it.weight, 0);
  return html`
    <section>
      <h2>${name} <${Badge} state=${serving ? "serving" : "not serving"} tone=${serving ? "good" : "bad"} /></h2>
      <${Facts} of=${{ "Our member": member, Engine: state, Roster: roster, "Signed round": count(signedRound), Id: id.slice(0, 16) }} />
      <${Table} label="Members of ${name}" rows=${members} id=${(it) => it.name} columns=${["Member", "Weight", "Share", "Address", "News"]}
        cells=${(it) => [
          it.name,
          count(it.weight),
          `${count(Math.floor((1000 * it.weight) / total) / 10)} %`,
          it.address,
          html`<${Badge} state=${it.heard ? "heard" : "silent"} tone=${it.heard ? "good" : "warn"} />`,
        ]} />
    </section>
    <section>
      <h2>Open proposals of ${name}</h2>
      ${proposals.length === 0
        ? html`<p class="muted">None.</p>`
        : html`<p class="muted">Vote with <code>hypha ledger approve ID</code> or <code>reject ID</code>.</p>`}
      <${Table} label="Open proposals of ${name}" rows=${proposals} id=${(it) => it.id} columns=${["Id", "Author", "Motion", "Status", "Approved by", "Rejected by"]}
        cells=${(it) => [
          it.id,
          it.author,
          it.motion.split("\n").map((line, i) => html`<div key=${i}>${line}</div>`),
          html`<${Badge} state=${it.status} tone="warn" />`,
          it.approvals.join(", "),
          it.rejections.join(", "),
        ]} />
    </section>
    <section>
      <h2>Spaces of ${name}</h2>
      <${Table} label="Spaces of ${name}" rows=${spaces} id=${(it) => it.name} columns=${["Space", "Writers", "Approvals", "Rule"]}
        cells=${(it) => [it.name, it.writers.join(", "), it.approvals, it.rule?.slice(0, 16) ?? ""]} />
    </section>`;
}
