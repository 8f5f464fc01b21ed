import { html, useApi, useState, post, go, withQuery, count, date, duration, short, Action, Badge, Empty, Facts, Form, Loaded, Table } from "hypha";

const STATES = ["delayed", "queued", "running", "waiting", "succeeded", "failed", "cancelled"];
const TONES = { succeeded: "good", running: "good", failed: "bad", queued: "warn", received: "good", unread: "warn", refused: "warn", paused: "warn" };

const State = ({ of }) => html`<${Badge} state=${of} tone=${TONES[of] ?? "plain"} />`;
const Link = ({ id, children }) => html`<a href="#/${withQuery("durable", { id })}">${children ?? id}</a>`;
const times = (schedule) => `${schedule.expression} (${schedule.zone})`;

export default function Durable({ query }) {
  if (query.schedule) return html`<${Schedule} key=${query.schedule} name=${query.schedule} />`;
  return query.id ? html`<${Call} key=${query.id} id=${query.id} />` : html`<${Store} query=${query} />`;
}

function Store({ query }) {
  const store = useApi("durable");
  return html`
    <h1>Durable calls</h1>
    <${Loaded} from=${store}>${({ configured, calls, oldestDueSeconds, workers, paused, schedules, limits }) => !configured
      ? html`<section><${Empty} title="No worker has a store">Set <code>durable.path</code> or <code>durable.url</code> on the workers.<//></section>`
      : html`
        <section>
          ${"queued" in calls && html`<${Facts} of=${{
            ...Object.fromEntries(STATES.map((state) => [state[0].toUpperCase() + state.slice(1), html`<a href="#/durable?state=${state}">${count(calls[state])}</a>`])),
            "Oldest due call": oldestDueSeconds > 0 ? duration(oldestDueSeconds) : null,
            Workers: workers.join(", ") || "none",
          }} />`}
          <div class="row">
            ${paused.map((name) => html`<${Action} key=${name} run=${() => post("durable/resume", { function: name })}>
              Resume ${name === "*" ? "all" : short(name)}<//>`)}
            ${!paused.includes("*") && html`<${Action} danger confirm="Start no more durable calls on any worker?"
              run=${() => post("durable/pause", { function: "*" })}>Pause all<//>`}
          </div>
        </section>
        <${Calls} query=${query} />
        ${schedules.length > 0 && html`<section>
          <h2>Schedules</h2>
          <${Table} label="Schedules" rows=${schedules} id=${(it) => it.name} columns=${["Schedule", "Times", "Function", "Owner", "Next", "Last run"]}
            cells=${(it) => [html`<a href="#/${withQuery("durable", { schedule: it.name })}">${it.name}</a>`, times(it), short(it.function), it.owner,
              it.pausedSince ? html`<${State} of="paused" />` : date(it.next), it.lastId && html`<${Link} id=${it.lastId} />`]} />
        </section>`}
        ${limits.length > 0 && html`<section>
          <h2>Limits</h2>
          <${Table} label="Limits" rows=${limits} id=${(it) => it.name} columns=${["Limit", "For each key"]} cells=${(it) => [it.name, it.text]} />
        </section>`}`}
    <//>`;
}

function Calls({ query: { state, prefix, after } }) {
  const page = useApi("durable/calls", { state, prefix, after });
  return html`<section>
    <h2>Calls</h2>
    <${Form} key=${`${state} ${prefix}`} button="Show" send=${async (filter) => go(withQuery("durable", filter))}>
      <div class="row">
        <label>State
          <select name="state"><option value="">any</option>${STATES.map((it) => html`<option selected=${it === state}>${it}</option>`)}</select>
        </label>
        <label>Id begins with <input name="prefix" defaultValue=${prefix} /></label>
      </div>
    <//>
    <${Loaded} from=${page}>${({ calls, next, owners }) => html`
      ${calls.length === 0 && (state || prefix
        ? html`<${Empty} title="No call fits"><a href="#/durable">Show all</a>.<//>`
        : html`<${Empty} title="No durable calls yet">A program stores them with <code>Durable.submit</code>.<//>`)}
      <${CallTable} calls=${calls} owners=${owners} />
      ${next && html`<p><a href="#/${withQuery("durable", { state, prefix, after: next })}">Older calls</a></p>`}`}
    <//>
  </section>`;
}

function CallTable({ calls, owners }) {
  return html`<${Table} label="Calls" rows=${calls} id=${(call) => call.id} columns=${["Call", "Function", "State", "Submitted", "Owner"]}
    cells=${(call) => [html`<${Link} id=${call.id} />`, short(call.function), html`<${State} of=${call.state} /><div>${call.reason}</div>`, date(call.submitted), Object.hasOwn(owners, call.id) && owners[call.id]]} />`;
}

function Schedule({ name }) {
  const store = useApi("durable");
  const schedule = store.data?.schedules.find((it) => it.name === name);
  const order = (verb) => post(`durable/schedule/${verb}`, { name });
  return html`
    <h1>Schedule ${name} ${schedule?.pausedSince && html`<${State} of="paused" />`}</h1>
    <${Loaded} from=${store}>${() => !schedule
      ? html`<section><${Empty} title="No schedule has this name"><a href="#/durable">Show all</a>.<//></section>`
      : html`
        <section>
          <${Facts} of=${{
            Times: times(schedule),
            Function: schedule.function,
            Owner: schedule.owner,
            "Paused since": schedule.pausedSince && date(schedule.pausedSince),
            Next: schedule.pausedSince ? null : date(schedule.next),
            "Last run": schedule.lastId && html`<${Link} id=${schedule.lastId} />`,
          }} />
          <div class="row">
            <${Action} run=${() => order(schedule.pausedSince ? "resume" : "pause")}>${schedule.pausedSince ? "Resume" : "Pause"}<//>
            <${Action} confirm="Run ${name} once now?" run=${() => order("trigger")}>Run now<//>
            <${Action} confirm="Become the owner of ${name}? Its runs then have your rights." run=${() => order("take-over")}>Take over<//>
            <${Action} danger confirm="Remove ${name}, and cancel its backfills? A program that defines it at its start brings it back."
              run=${async () => { await order("remove"); go("durable"); }}>Remove<//>
          </div>
        </section>
        <${Backfill} name=${name} />
        <${Runs} name=${name} />`}
    <//>`;
}

function Backfill({ name }) {
  const [runs, setRuns] = useState();
  const instant = (local) => (local ? new Date(local).toISOString() : undefined);
  async function send({ from, to }) {
    setRuns(undefined);
    setRuns(await post("durable/schedule/backfill", { name, from: instant(from), to: instant(to) }));
  }
  return html`<section>
    <h2>Backfill</h2>
    <p class="muted">Runs past occurrences one at a time, except those that are stored. Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}.</p>
    <${Form} button="Backfill" send=${send}>
      <div class="row">
        <label>From <input name="from" type="datetime-local" required /></label>
        <label>To, or empty for now <input name="to" type="datetime-local" /></label>
      </div>
    <//>
    ${runs && html`<p role="status">${count(runs.submitted.length)} submitted, ${count(runs.known.length)} stored already</p>`}
  </section>`;
}

function Runs({ name }) {
  const prefix = `hypha:schedule/${name}/`;
  const { calls = [], next, owners } = useApi("durable/calls", { prefix }).data ?? {};
  return calls.length > 0 && html`<section>
    <h2>Runs</h2>
    <${CallTable} calls=${calls} owners=${owners} />
    ${next && html`<p><a href="#/${withQuery("durable", { prefix, after: next })}">Older runs</a></p>`}
  </section>`;
}

function Call({ id }) {
  const details = useApi("durable/call", { id });
  return html`
    <h1>${id} ${details.data && html`<${State} of=${details.data.status.state} />`}</h1>
    <${Loaded} from=${details}>${({ status, options, callers, traceId, failure, crashes, steps, stepCount, waits, published, owner }) => html`
      <section>
        ${status.reason && status.reason !== `${failure?.code} ${failure?.message}` && html`<p class="lead">${status.reason}</p>`}
        <${Facts} of=${{
          Function: status.function,
          [id.startsWith("hypha:compensation/") ? "Undoes" : "Step of"]: status.parent && html`<${Link} id=${status.parent} />`,
          Attempt: status.attempt,
          "Lost workers": crashes || null,
          Node: status.node,
          Limit: status.limit && `${status.limit} for ${status.key}`,
          Submitted: date(status.submitted),
          Due: date(status.due),
          Ended: status.ended && date(status.ended),
          Options: options || null,
          Owner: owner,
          Callers: callers.join(", ") || null,
          Trace: traceId,
        }} />
        <${Buttons} id=${id} state=${status.state} isStep=${Boolean(status.parent)} />
      </section>
      ${failure && html`<section>
        <h2>${status.state === "failed" ? "Failure" : "Last failure"}</h2>
        <p>${failure.code} ${failure.message}</p>
        ${failure.stackTrace && html`<pre tabindex="0">${failure.stackTrace}</pre>`}
      </section>`}
      ${Object.keys(published).length > 0 && html`<section>
        <h2>Published values</h2>
        <${Table} label="Published values" rows=${Object.entries(published)} id=${([name]) => name} columns=${["Name", "Value"]}
          cells=${([name, json]) => [name, html`<code>${json}</code>`]} />
      </section>`}
      <${Timeline} id=${id} status=${status} />
      ${steps.length > 0 && html`<section>
        <h2>Steps</h2>
        <${Table} label="Steps" rows=${steps} id=${(step) => step.name} columns=${["Step", "Function", "State"]}
          cells=${({ name, status: it }) => [html`<${Link} id=${it.id}>${name}<//>`, short(it.function), html`<${State} of=${it.state} /><div>${it.reason}</div>`]} />
        ${stepCount > steps.length && html`<p class="muted">and ${count(stepCount - steps.length)} earlier ones</p>`}
      </section>`}
      ${waits.length > 0 && html`<section>
        <h2>Sleeps and signals</h2>
        <${Table} label="Sleeps and signals" rows=${waits} id=${(wait) => wait.name} columns=${["Name", "Kind", "Until", "State"]}
          cells=${(it) => [it.name, it.signal ? "signal" : "sleep", it.until && date(it.until), it.received ? "received" : it.over ? "over" : "waiting"]} />
        ${waits.filter((it) => it.signal && !it.received && !it.over).map(({ name }) => html`<${Signal} key=${name} id=${id} name=${name} />`)}
      </section>`}`}
    <//>`;
}

function Timeline({ id, status }) {
  const { activities = [], now, senders } = useApi("durable/timeline", { id }).data ?? {};
  if (activities.length === 0) return null;
  const endOf = (it) => Date.parse(it.ended ?? now);
  const begin = Date.parse(status.submitted);
  const end = Math.max(begin + 1, ...activities.filter((it) => it.began).map(endOf));
  const width = (millis) => ({ width: `${(100 * millis) / (end - begin)}%` });
  return html`<section>
    <h2>Timeline</h2>
    <${Table} label="Timeline" layout="even" rows=${activities} id=${(it) => `${it.kind} ${it.name} ${it.state === "false"}`} columns=${["Name", "Kind", "State", "Time", "Timeline"]}
      cells=${(it) => {
        const millis = Math.max(0, endOf(it) - Date.parse(it.began));
        const label = it.began && `from ${date(it.began)}${it.ended ? ` to ${date(it.ended)}` : ""}`;
        return [
          it.id ? html`<${Link} id=${it.id}>${it.name}<//>` : it.name,
          it.kind === "first" ? "first of several" : it.kind,
          html`<${State} of=${it.state} />${it.kind === "signal" && Object.hasOwn(senders, it.name) && html`<div>from ${senders[it.name]}</div>`}`,
          it.began && duration(millis / 1000),
          it.began && html`<span class="bar" role="img" aria-label=${label} title=${label}>
            <i class="ran ${it.id ? TONES[it.state] ?? "plain" : "plain"}" style=${width(millis)} /><i style=${width(end - endOf(it))} />
          </span>`,
        ];
      }} />
  </section>`;
}

function Signal({ id, name }) {
  return html`<${Form} button="Send" send=${({ json }) => post("durable/signal", { id, name, json })}>
    <label>Value of ${name}, in JSON <input name="json" required /></label>
  <//>`;
}

async function cancel(id) {
  const { changed } = await post("durable/cancel", { id });
  if (!changed) throw new Error("The call has ended, or refuses to be cancelled; see 'hypha durable cancel --force'.");
}

function Buttons({ id, state, isStep }) {
  const hasEnded = ["succeeded", "failed", "cancelled"].includes(state);
  return html`<div class="row">
    ${hasEnded && state !== "succeeded" && html`<${Action} run=${() => post("durable/retry", { id })}>Run again<//>`}
    ${state !== "succeeded" && !isStep && html`<${Action} confirm="Become the owner of this call and its steps? They then run with your rights."
      run=${() => post("durable/take-over", { id })}>Take over<//>`}
    ${(!hasEnded || state === "failed") && html`<${Action} danger confirm="Cancel this call and its steps?" run=${() => cancel(id)}>Cancel<//>`}
    ${hasEnded && html`<${Action} danger confirm="Delete this call? Its id can then run again."
      run=${async () => { await post("durable/delete", { id }); go("durable"); }}>Delete<//>`}
  </div>`;
}
