// The calls of a filter.
import { html, useApi, go, withQuery, Empty, Form, Loaded, Notice } from "hypha";
import { ForAll } from "./durable-orders.js";
import { STATES, ZONE, instantOf, listOf, CallTable, Link } from "./durable-parts.js";

const FILTERS = ["state", "blocked", "function", "prefix", "failure", "since", "until", "steps", "parent"];

export function Calls({ query }) {
  const filter = Object.fromEntries(FILTERS.filter((name) => query[name]).map((name) => [name, query[name]]));
  const key = JSON.stringify(filter);
  const page = useApi("durable/calls", { ...filter, after: query.after });
  return html`<section>
    <h2>${filter.parent ? html`Steps of <${Link} id=${filter.parent} />` : "Calls"}</h2>
    <${Filter} key=${key} filter=${filter} functions=${[...new Set(page.data?.calls.map((it) => it.function))]} />
    <${ForAll} key=${`orders ${key}`} filter=${filter} />
    <${Loaded} from=${page}>${({ calls, next, owners, lacks }) => html`
      <${Notice}>${lacks}<//>
      ${calls.length === 0 && (next
        ? html`<${Empty} title="No call fits so far">The search has stopped after many other calls.<//>`
        : key !== "{}"
          ? html`<${Empty} title="No call fits"><a href="#/durable">Show all</a>.<//>`
          : html`<${Empty} title="No durable calls yet">A program stores them with <code>Durable.submit</code>.<//>`)}
      <${CallTable} calls=${calls} owners=${owners} />
      ${next && html`<p><a href=${listOf({ ...filter, after: next })}>${filter.parent ? "Further steps" : "Older calls"}</a></p>`}`}
    <//>
  </section>`;
}

/** The value of a field of the type datetime-local. */
function localOf(instant) {
  const time = new Date(instant);
  return isNaN(time) ? "" : new Date(time - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

function Filter({ filter, functions }) {
  const chosen = filter.blocked === "true" ? "blocked" : filter.state;
  const states = [...new Set([...STATES, "blocked", chosen ?? "blocked"])];
  async function send({ state, since, until, ...rest }) {
    go(withQuery("durable", { ...(state === "blocked" ? { blocked: true } : { state }), ...rest, since: instantOf(since), until: instantOf(until), parent: filter.parent }));
  }
  return html`<${Form} button="Show" send=${send}>
    <div class="fields">
      <label>State
        <select name="state"><option value="">any</option>${states.map((it) => html`<option defaultSelected=${it === chosen}>${it}</option>`)}</select>
      </label>
      <label>Function, by its whole name <input name="function" list="durable-functions" defaultValue=${filter.function} /></label>
      <label>Failure contains <input name="failure" defaultValue=${filter.failure} /></label>
      <label>Id begins with <input name="prefix" defaultValue=${filter.prefix} /></label>
      <label>Since <input name="since" type="datetime-local" step="1" defaultValue=${localOf(filter.since)} /></label>
      <label>Until <input name="until" type="datetime-local" step="1" defaultValue=${localOf(filter.until)} /></label>
      ${!filter.parent && html`<label>Steps
        <select name="steps"><option value="">left out</option><option value="true" defaultSelected=${filter.steps === "true"}>included</option></select>
      </label>`}
    </div>
    <small>The time of a call is its end, or else its submission. These fields are in ${ZONE}.</small>
    <datalist id="durable-functions">${functions.map((name) => html`<option value=${name} />`)}</datalist>
  <//>`;
}
