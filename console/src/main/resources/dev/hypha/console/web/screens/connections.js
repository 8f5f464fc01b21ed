// The connections of the workers, interrupted ones first.
import { html, useApi, useState, count, Badge, Loaded, Table } from "hypha";

const COLUMNS = ["Node", "Peer", "State", "Round trip", "Sent", "Received", "Resumptions"];
const ROWS_MAX = 30;
const rate = (bytes) => (bytes < 2 ** 20 ? `${(bytes / 2 ** 10).toFixed(1)} KB/s` : `${(bytes / 2 ** 20).toFixed(1)} MB/s`);

export function Connections({ workers }) {
  const [chosen, choose] = useState("");
  const node = workers.includes(chosen) ? chosen : "";
  return html`<section>
    <div class="row spread">
      <h2>Connections</h2>
      <label>Worker <select value=${node} onChange=${(event) => choose(event.target.value)}>
        <option value="">all</option>
        ${workers.map((it) => html`<option value=${it}>${it}</option>`)}
      </select></label>
    </div>
    <${Loaded} from=${useApi("connections", { node, limit: node ? 10 * ROWS_MAX : ROWS_MAX })} gaps=${node !== ""}>${({ connections, total }) => html`
      <${Table} label="Connections" columns=${COLUMNS} rows=${connections} cells=${cells} />
      ${total === 0 && html`<p class="muted">None reported. Workers of older releases do not report their connections.</p>`}
      ${total > connections.length && html`<p class="muted">and ${count(total - connections.length)} more</p>`}`}
    <//>
  </section>`;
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
