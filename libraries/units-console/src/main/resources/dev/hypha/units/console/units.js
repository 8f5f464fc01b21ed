import { html, useApi, useRef, useState, post, withQuery, count, duration, Badge, Empty, Facts, Form, Loaded, Notice, Table, Time } from "hypha";

const TONES = { loaded: "good", failed: "bad", fetching: "warn" };
const sum = (nodes, field) => count(nodes.reduce((all, node) => all + node[field], 0));
const Missing = ({ of }) => Object.entries(of).map(([node, why]) => html`<p key=${node} class="muted">${node} is left out: ${why}</p>`);

export default function Units({ query }) {
  const units = useApi("units");
  return query.version
    ? html`<h1>${query.version}</h1>
      <${Loaded} from=${units}>${({ versions, missing }) => html`
        <${Missing} of=${missing} />
        <${Version} key=${query.version} now=${versions.find((it) => it.version === query.version)} />`}
      <//>`
    : html`<h1>Code and values</h1>
      <section><h2>Units</h2><${Loaded} from=${units}>${(list) => html`<${Versions} ...${list} />`}<//></section>
      <${Values} />`;
}

function Versions({ versions, warnings, workersWithoutUnits, missing }) {
  return html`
    ${versions.length === 0 && html`<${Empty} title="No units yet"><code>hypha unit deploy</code> brings code to running workers.<//>`}
    <${Table} label="Units" rows=${versions} id=${(it) => it.version}
      columns=${["Version", "Kind", "Deployed", "Workers", "Running", "Calls", "Owner"]}
      cells=${(it) => [
        html`<a href="#/${withQuery("units", { version: it.version })}">${it.version}</a> ${it.active && html`<${Badge} state="active" tone="good" />`}`,
        it.kind,
        html`<${Time} of=${it.deployed} />`,
        [...Map.groupBy(it.nodes, (node) => node.state)].map(([state, nodes]) => `${nodes.length} ${state}`).join(", "),
        sum(it.nodes, "running"),
        sum(it.nodes, "calls"),
        it.owner,
      ]} />
    ${warnings.map((text) => html`<p key=${text}>${text}</p>`)}
    ${workersWithoutUnits.length > 0 && html`<p class="muted">These workers trust no key, and take no units: ${workersWithoutUnits.join(", ")}</p>`}
    <${Missing} of=${missing} />`;
}

/** A version that the workers no longer report stays on the screen, with what the user has typed. */
function Version({ now }) {
  const last = useRef();
  const of = (last.current = now ?? last.current);
  if (!of) return html`<section><${Empty} title="No worker that answers has this version"><a href="#/units">Show all</a>.<//></section>`;
  return html`
    <${Notice}>${!now && "No worker that answers has this version any more. This is its last known state."}<//>
    <section>
      <${Facts} of=${{
        Kind: of.kind,
        Active: of.active ? "yes" : "no",
        Deployed: html`<${Time} of=${of.deployed} />`,
        Bytes: count(of.bytes),
        "SHA-256": of.hash,
      }} />
    </section>
    <section>
      <h2>Workers</h2>
      <${Table} label="Workers" rows=${of.nodes} id=${(it) => it.node} columns=${["Worker", "State", "Running", "Calls"]}
        cells=${(it) => [it.node, html`<${Badge} state=${it.state} tone=${TONES[it.state] ?? "plain"} /><div>${it.trouble}</div>`, count(it.running), count(it.calls)]} />
    </section>
    ${of.functions.length > 0 && html`<section>
      <h2>Functions</h2>
      ${of.kind === "wasm"
        ? html`<${Try} key=${of.version} module=${of.version} exports=${of.functions.map((it) => it.slice(it.indexOf(".") + 1, it.indexOf("(")))} />`
        : html`<${Table} label="Functions" rows=${of.functions} id=${(it) => it} columns=${["Function"]} cells=${(it) => [it]} />`}
    </section>`}`;
}

function Try({ module, exports }) {
  const [answer, setAnswer] = useState();
  async function call(fields) {
    setAnswer(); // or it would pass for the answer to a call that is refused
    setAnswer(await post("wasm", { module, export: fields.export, input: fields.input ?? "" }));
  }
  return html`
    <${Form} button="Call" send=${call}>
      <label>Export <select name="export">${exports.map((it) => html`<option key=${it} value=${it}>${it}</option>`)}</select></label>
      <label>Input <input name="input" /></label>
    <//>
    <${Notice} tone="bad">${answer?.failure}<//>
    ${answer?.output === "" && html`<p class="muted">The output is empty.</p>`}
    ${(answer?.output || answer?.outputBase64) && html`<pre tabindex="0">${answer.output ?? `In Base64: ${answer.outputBase64}`}</pre>`}`;
}

function Values() {
  const values = useApi("values");
  return html`<section>
    <h2>Shared values</h2>
    <${Loaded} from=${values}>${({ copies, missing }) => html`
      ${copies.length === 0 && html`<${Empty} title="No shared values">A program stores them with <code>Sharing.put</code>.<//>`}
      <${Table} label="Shared values" rows=${[...Map.groupBy(copies, (it) => it.value).values()]} id=${([it]) => it.value}
        columns=${["Value", "Kind", "Bytes", "Owner", "Kept on", "Also on", "Ends in"]}
        cells=${(all) => [all[0].value, all[0].file ? "file" : "value", count(all[0].bytes), all[0].owner,
          ...[true, false].map((kept) => all.filter((it) => it.kept === kept).map((it) => it.node).join(", ")),
          duration(Math.max(...all.map((it) => it.remainingSeconds)))]} />
      <${Missing} of=${missing} />`}
    <//>
  </section>`;
}
