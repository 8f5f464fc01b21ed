import { html, useApi, useEffect, useRef, useState, post, count, Action, Empty, Notice, Table } from "hypha";

const EXAMPLES = {
  "Tasks by function": "select function, count(*) as tasks\nfrom tasks\ngroup by function\norder by tasks desc",
  "Recent failures":
    "select function, node, count(*) as failures\nfrom ended_tasks\nwhere failed and ended_at > now() - interval 10 minute\ngroup by all\norder by failures desc",
  "Heap of workers": "select node, heap_used_bytes // 1000000 as heap_mb\nfrom loads\norder by node",
  "Busy processors": 'select taken_at, busy_processors\nfrom metrics\norder by taken_at',
};
const NUMBER = /^(U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL\(.*\))$/;
const TIME = /^(DATE|TIMESTAMP[A-Z_ ]*)$/;
const BARS_MAX = 30;
const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 2 });

const text = (value) => (typeof value === "string" ? value : JSON.stringify(value));
const cell = (value) => (value === null ? html`<span class="muted">NULL</span>` : html`<span class="spaces">${text(value)}</span>`);
const quoted = (name, mark) => mark + name.replaceAll(mark, mark + mark) + mark;
const cancel = (id) => post("sql/cancel", { id });

export default function Sql() {
  const editor = useRef();
  const current = useRef();
  const [{ id, answer, error }, setState] = useState({});
  const abandon = () => void (current.current && cancel(current.current.id).catch(() => {}));
  useEffect(() => abandon, []);

  /** Replaces a query that still runs, whose rows would otherwise appear below the text of this one. */
  async function run(query) {
    if (current.current?.query === query) return;
    abandon();
    editor.current.value = query;
    const own = (current.current = { query, id: crypto.getRandomValues(new Uint32Array(2)).join("-") });
    setState({ id: own.id });
    const next = await post("sql", own).then((answer) => ({ answer }), (error) => ({ error }));
    if (current.current !== own) return;
    current.current = null;
    setState(next);
  }

  function submit(event) {
    event.preventDefault();
    run(editor.current.value);
  }

  return html`
    <h1>SQL</h1>
    <section>
      <form onSubmit=${submit}>
        <label>Query
          <textarea name="query" rows="6" required spellcheck=${false} ref=${editor} placeholder="select * from nodes"
            onKeyDown=${(event) => event.key === "Enter" && (event.ctrlKey || event.metaKey) && submit(event)} />
        </label>
        <div class="row">
          <button>Run</button>
          ${Object.entries(EXAMPLES).map(([title, query]) => html`<a key=${title} href="#/sql" onClick=${() => run(query)}>${title}</a>`)}
        </div>
      </form>
      ${id && html`<${Running} id=${id} />`}
      ${error && html`<pre class="bad" role="alert" tabindex="0">${error.message.replace(/^HYP-API-\d+ (?=HYP-)/, "")}</pre>`}
    </section>
    ${answer && html`<${Result} ...${answer} />`}
    <${Tables} run=${run} />`;
}

function Running({ id }) {
  const now = useApi("sql/running").data?.queries.find((it) => it.id === id);
  return html`<p class="row">
    <progress aria-label="Running" ...${now?.done ? { value: now.done, max: now.total } : {}} />
    <span class="muted">${now?.message}</span>
    <${Action} run=${() => cancel(id)}>Cancel<//>
  </p>`;
}

function Result({ columns, rows, truncated, missing, notes, steps }) {
  return html`
    ${missing.map((it) => html`<${Notice}>The result is partial: ${it.table} lacks the rows of ${it.source}: ${it.reason}<//>`)}
    ${truncated && html`<${Notice}>These are only the first ${count(rows.length)} rows. <code>hypha sql -o csv</code> gives all.<//>`}
    <${Chart} columns=${columns} rows=${rows} />
    <section>
      <h2>${count(rows.length)} ${rows.length === 1 ? "row" : "rows"}</h2>
      ${rows.length === 0 && html`<${Empty} title="No row matches" />`}
      <div style=${{ overflowX: "auto" }} tabindex="0">
        <${Table} label="Result" columns=${columns.map((it) => it.name)} rows=${rows} cells=${(row) => row.map(cell)} />
      </div>
      ${notes.map((it) => html`<p key=${it} class="muted">${it}</p>`)}
      <details>
        <summary>What ran where</summary>
        <${Table} label="Steps" rows=${steps} columns=${["Node", "Rows", "Bytes", "Seconds", "Work"]}
          cells=${(it) => [it.node, count(it.rows), count(it.bytes), it.timeSeconds, html`<code>${it.work}</code>`]} />
      </details>
    </section>`;
}

/** Draws the last column of numbers: as a line if the first column has times, and otherwise as bars. */
function Chart({ columns, rows }) {
  const drawn = columns.findLastIndex((it) => NUMBER.test(it.type));
  const points = rows.filter((row) => row[drawn] !== null && Number.isFinite(Number(row[drawn])));
  if (drawn < 1 || points.length < 2) return null;
  const values = points.map((row) => Number(row[drawn]));
  const low = Math.min(0, ...values);
  const share = (value) => (100 * (value - low)) / (Math.max(0, ...values) - low || 1);
  return html`<section aria-label="Chart">
    <h2>${columns[drawn].name}</h2>
    ${TIME.test(columns[0].type)
      ? html`<${Line} points=${points.filter((row) => row[0] !== null).map((row) => [row[0], Number(row[drawn])])} share=${share} />`
      : html`<${Bars} labels=${points.map((row) => row.slice(0, Math.min(2, drawn)).map(text).join(", "))} values=${values} share=${share} />`}
  </section>`;
}

function Bars({ labels, values, share }) {
  return html`
    <div style=${{ display: "grid", gridTemplateColumns: "fit-content(45%) 1fr auto", gap: "0.25rem 0.75rem", alignItems: "center" }}>
      ${values.slice(0, BARS_MAX).map((value, i) => html`
        <small>${labels[i]}</small>
        <svg width="100%" height="12" aria-hidden="true">
          <rect x="${share(Math.min(0, value))}%" width="${Math.abs(share(value) - share(0))}%" height="12" rx="2" style=${{ fill: "var(--accent)" }} />
        </svg>
        <small>${COMPACT.format(value)}</small>`)}
    </div>
    ${values.length > BARS_MAX && html`<p class="muted">The first ${BARS_MAX} rows.</p>`}`;
}

function Line({ points, share }) {
  const millis = (time) => Date.parse(/T[^Z]*$/.test(time) ? `${time}Z` : time);
  const sorted = points.toSorted(([a], [b]) => millis(a) - millis(b));
  if (!sorted.length) return null;
  const [first, last] = [sorted[0][0], sorted.at(-1)[0]];
  const x = (time) => (100 * (millis(time) - millis(first))) / (millis(last) - millis(first) || 1);
  const values = sorted.map(([, value]) => value);
  return html`
    <small>From ${COMPACT.format(Math.min(...values))} to ${COMPACT.format(Math.max(...values))}</small>
    <svg width="100%" height="160" viewBox="0 -2 100 104" preserveAspectRatio="none" aria-hidden="true">
      <polyline points=${sorted.map(([time, value]) => `${x(time)},${100 - share(value)}`).join(" ")} fill="none" stroke-width="2"
        vector-effect="non-scaling-stroke" style=${{ stroke: "var(--accent)" }} />
    </svg>
    <div class="row spread"><small>${first}</small><small>${last}</small></div>`;
}

function Tables({ run }) {
  const [{ answer, error }, setState] = useState({});
  useEffect(() => void post("sql", { query: "from tables order by kind, name" }).then((answer) => setState({ answer }), (error) => setState({ error })), []);
  const link = (title, query) => html`<a href="#/sql" onClick=${() => (scrollTo(0, 0), run(query))}>${title}</a>`;
  return html`<section>
    <h2>Tables</h2>
    <${Notice} tone="bad">${error?.message}<//>
    ${answer?.missing.map((it) => html`<${Notice}>The tables of ${it.source} are missing: ${it.reason}<//>`)}
    ${answer?.truncated && html`<${Notice}>These are only the first ${count(answer.rows.length)} tables. Query <code>tables</code> for others.<//>`}
    ${!answer && !error && html`<progress aria-label="Loading" />`}
    <${Table} label="Tables" rows=${answer?.rows ?? []} columns=${["Table", "Rows", "Columns"]}
      cells=${([name, , description]) => [
        link(name, `select * from ${quoted(name, '"')} limit 100`),
        description,
        link("describe", `select name, type, guessed from columns where table_name = ${quoted(name, "'")}`),
      ]} />
  </section>`;
}
