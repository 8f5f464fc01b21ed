// The connections of the workers, interrupted ones first.
import { html, useApi, useLimit, useState, count, Badge, Loaded, More, Table } from "hypha";

const COLUMNS = ["Node", "Peer", "State", "Round trip", "Sent", "Received", "Resumptions"];
const ROWS = 30;
const rate = (bytes) => (bytes < 2 ** 20 ? `${(bytes / 2 ** 10).toFixed(1)} KB/s` : `${(bytes / 2 ** 20).toFixed(1)} MB/s`);

export function Connections({ workers }) {
  const [node, choose] = useState("");
  const isGone = node !== "" && !workers.includes(node);
  return html`<section>
    <div class="row spread">
      <h2>Connections</h2>
      <label>Worker <select value=${node} onChange=${(event) => choose(event.target.value)}>
        <option value="">all</option>
        ${(isGone ? [node, ...workers] : workers).map((it) => html`<option key=${it} value=${it}>${it}</option>`)}
      </select></label>
    </div>
    ${isGone ? html`<p class="muted">${node} has left or is dead.</p>` : html`<${List} node=${node} />`}
  </section>`;
}

function List({ node }) {
  const [limit, raise] = useLimit(ROWS);
  return html`<${Loaded} from=${useApi("connections", { node, limit })} gaps=${node !== ""}>${({ connections, total }) => html`
    <${Table} label="Connections" columns=${COLUMNS} rows=${connections} id=${(it) => `${it.node} ${it.peer} ${it.dialled}`} cells=${cells} />
    ${total === 0 && html`<p class="muted">None reported. Workers of older releases do not report their connections.</p>`}
    <${More} label="connections" shown=${connections.length} total=${total} raise=${raise} />`}
  <//>`;
}

function cells(it) {
  return [
    it.node,
    html`${it.peer} <small>${it.dialled ? "dialled" : "accepted"}</small>`,
    it.interrupted ? html`<${Badge} state="interrupted" />` : html`<${Badge} state="connected" tone="good" />`,
    it.roundTripSeconds && `${(1000 * it.roundTripSeconds).toFixed(1)} ms`,
    rate(it.bytesSentPerSecond),
    rate(it.bytesReceivedPerSecond),
    count(it.resumptions),
  ];
}
