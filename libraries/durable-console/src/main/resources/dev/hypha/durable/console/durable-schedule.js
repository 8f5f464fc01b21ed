// The screen of one schedule.
import { html, useApi, useState, order, post, go, count, Action, Empty, Facts, Form, Loaded, Time } from "hypha";
import { ZONE, instantOf, listOf, CallTable, Link, State } from "./durable-parts.js";

export const times = (schedule) => `${schedule.expression} (${schedule.zone})`;

/** A time as the schedule's expression has it, if that differs from the browser's. */
function inOwnZone(instant, timeZone) {
  const text = (options) => new Date(instant).toLocaleString("en", { dateStyle: "medium", timeStyle: "short", hourCycle: "h23", ...options });
  try {
    const own = text({ timeZone: timeZone === "Z" ? "UTC" : timeZone });
    return own !== text() && html`<div class="muted">${own} in ${timeZone === "Z" ? "UTC" : timeZone}</div>`;
  } catch {
    return null; // browsers do not know all zones of Java
  }
}

export function Schedule({ name }) {
  const store = useApi("durable");
  const schedule = store.data?.schedules.find((it) => it.name === name);
  const give = (verb, whyUnchanged) => order(`durable/schedule/${verb}`, { name }, whyUnchanged);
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
            "Paused since": schedule.pausedSince && html`<${Time} of=${schedule.pausedSince} />`,
            Next: schedule.pausedSince ? null : html`<${Time} of=${schedule.next} />${inOwnZone(schedule.next, schedule.zone)}`,
            "Last run": schedule.lastId && html`<${Link} id=${schedule.lastId} />`,
          }} />
          <div class="row">
            ${schedule.pausedSince
              ? html`<${Action} run=${() => give("resume", "The pause had already ended.")}>Resume<//>`
              : html`<${Action} run=${() => give("pause", "The schedule was already paused.")}>Pause<//>`}
            <${Action} confirm="Run ${name} once now?" run=${() => give("trigger")}>Run now<//>
            <${Action} confirm="Become the owner of ${name}? Its runs then have your rights." run=${() => give("take-over")}>Take over<//>
            <${Action} danger confirm="Remove ${name}, and cancel its backfills? A program that defines it at its start brings it back."
              run=${async () => { await give("remove"); go("durable"); }}>Remove<//>
          </div>
        </section>
        <${Backfill} name=${name} />
        <${Runs} name=${name} />`}
    <//>`;
}

function Backfill({ name }) {
  const [runs, setRuns] = useState();
  async function send({ from, to }) {
    setRuns(undefined);
    setRuns(await post("durable/schedule/backfill", { name, from: instantOf(from), to: instantOf(to) }));
  }
  return html`<section>
    <h2>Backfill</h2>
    <p class="muted">Runs past occurrences one at a time, except those that are stored. Times are in ${ZONE}.</p>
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
    ${next && html`<p><a href=${listOf({ prefix, after: next })}>Older runs</a></p>`}
  </section>`;
}
