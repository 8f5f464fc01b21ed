// The screen of the whole store, and the way to those of a call and of a schedule.
import { html, useApi, order, count, duration, short, Action, Empty, Facts, Loaded, Table, Time } from "hypha";
import { Call } from "./durable-call.js";
import { Calls } from "./durable-list.js";
import { STATES, hasEnded, listOf, Link, State } from "./durable-parts.js";
import { times, Schedule } from "./durable-schedule.js";

export default function Durable({ query }) {
  if (query.schedule) return html`<${Schedule} key=${query.schedule} name=${query.schedule} />`;
  return query.id ? html`<${Call} key=${query.id} id=${query.id} />` : html`<${Store} query=${query} />`;
}

/** Steps count until they have ended, so the list behind a number has just those. */
const counted = (calls, state) => html`<a href=${listOf({ state, steps: !hasEnded(state) })}>${count(calls[state])}</a>`;

function Store({ query }) {
  const store = useApi("durable");
  return html`
    <h1>Durable calls</h1>
    <${Loaded} from=${store}>${({ configured, calls, blocked, oldestDueSeconds, workers, paused, schedules, limits }) => !configured
      ? html`<section><${Empty} title="No worker has a store">Set <code>durable.path</code> or <code>durable.url</code> on the workers.<//></section>`
      : html`
        <section>
          ${"queued" in calls && html`<${Facts} of=${{
            ...Object.fromEntries(STATES.map((state) => [state[0].toUpperCase() + state.slice(1), counted(calls, state)])),
            "Blocked, of the waiting and queued": html`<a href=${listOf({ blocked: true, steps: true })}>${count(blocked)}</a>`,
            "Oldest due call": oldestDueSeconds > 0 ? duration(oldestDueSeconds) : null,
            Workers: workers.join(", ") || "none",
          }} />`}
          <div class="row">
            ${paused.map((name) => html`<${Action} key=${name} run=${() => order("durable/resume", { function: name }, "The pause had already ended.")}>
              Resume ${name === "*" ? "all" : short(name)}<//>`)}
            ${!paused.includes("*") && html`<${Action} danger confirm="Start no more durable calls on any worker?"
              run=${() => order("durable/pause", { function: "*" }, "All durable calls were already paused.")}>Pause all<//>`}
          </div>
        </section>
        <${Calls} query=${query} />
        ${schedules.length > 0 && html`<section>
          <h2>Schedules</h2>
          <${Table} label="Schedules" rows=${schedules} id=${(it) => it.name} columns=${["Schedule", "Times", "Function", "Owner", "Next", "Last run"]}
            cells=${(it) => [html`<a href=${listOf({ schedule: it.name })}>${it.name}</a>`, times(it), short(it.function), it.owner,
              it.pausedSince ? html`<${State} of="paused" />` : html`<${Time} of=${it.next} />`, it.lastId && html`<${Link} id=${it.lastId} />`]} />
        </section>`}
        ${limits.length > 0 && html`<section>
          <h2>Limits</h2>
          <${Table} label="Limits" rows=${limits} id=${(it) => it.name} columns=${["Limit", "For each key"]} cells=${(it) => [it.name, it.text]} />
        </section>`}`}
    <//>`;
}
