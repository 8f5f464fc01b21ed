// The screen of one call or step.
import { html, useApi, useState, order, post, go, withQuery, count, short, Action, Badge, Facts, Loaded, Notice, Table, Time } from "hypha";
import { hasEnded, listOf, shown, stateOf, Link, Reason, State, Status } from "./durable-parts.js";
import { Signals } from "./durable-signals.js";
import { Timeline, Waits } from "./durable-timeline.js";

const STEPS_SHOWN = 50;
const RUNS_SHOWN = 5;

export function Call({ id: asked }) {
  const details = useApi("durable/call", { id: asked });
  const status = details.data?.status;
  return html`
    <h1>${shown(status?.id ?? asked)} ${status && html`<${State} of=${stateOf(status)} />`}</h1>
    ${status && status.id !== asked && html`<${Notice}>No call has exactly the id ${shown(asked)}. This is the one without the whitespace at its ends.<//>`}
    <${Loaded} from=${details}>${(call) => html`<${Details} key=${call.status.id} call=${call} />`}<//>`;
}

function Details({ call }) {
  const { status, options, callers, traceId, failure, crashes, published, owner } = call;
  const { id } = status;
  const timeline = useApi("durable/timeline", { id }).data;
  return html`
    <section>
      ${status.reason && status.reason !== `${failure?.code} ${failure?.message}` && html`<p class="lead"><${Reason} of=${status.reason} /></p>`}
      <${Facts} of=${{
        Function: html`<a href=${listOf({ function: status.function, steps: Boolean(status.parent) })}>${status.function}</a>`,
        [id.startsWith("hypha:compensation/") ? "Undoes" : "Step of"]: status.parent && html`<${Link} id=${status.parent} />`,
        Attempt: status.attempt,
        "Lost workers": crashes || null,
        Node: status.node,
        Limit: status.limit && `${status.limit} for ${status.key}`,
        Submitted: html`<${Time} of=${status.submitted} />`,
        Due: html`<${Time} of=${status.due} />`,
        Ended: status.ended && html`<${Time} of=${status.ended} />`,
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
    <${Signals} call=${call} />
    ${call.stepCount > 0 && html`<${Steps} call=${call} />`}
    <${Waits} waits=${call.waits} timeline=${timeline} />
    ${Object.keys(published).length > 0 && html`<section>
      <h2>Published values</h2>
      <${Table} label="Published values" rows=${Object.entries(published)} id=${([name]) => name} columns=${["Name", "Value"]}
        cells=${([name, json]) => [name, html`<code>${json}</code>`]} />
    </section>`}
    <div class="columns">
      <${Logs} status=${status} options=${options} />
      <${Values} key=${status.state === "succeeded"} id=${id} />
    </div>
    ${timeline && html`<${Timeline} of=${timeline} call=${call} />`}`;
}

function Buttons({ id, state, isStep }) {
  const give = (verb, whyUnchanged) => order(`durable/${verb}`, { id }, whyUnchanged);
  return html`<div class="row">
    ${hasEnded(state) && state !== "succeeded" && html`<${Action} run=${() => give("retry")}>Run again<//>`}
    ${state !== "succeeded" && !isStep && html`<${Action} confirm="Become the owner of this call and its steps? They then run with your rights."
      run=${() => give("take-over")}>Take over<//>`}
    ${(!hasEnded(state) || state === "failed") && html`<${Action} danger confirm="Cancel this call and its steps?"
      run=${() => give("cancel", "The call has ended, or refuses to be cancelled; see 'hypha durable cancel --force'.")}>Cancel<//>`}
    ${hasEnded(state) && html`<${Action} danger confirm="Delete this call? Its id can then run again."
      run=${async () => { await give("delete"); go("durable"); }}>Delete<//>`}
  </div>`;
}

function Steps({ call: { status: { id }, steps: latest, stepCount } }) {
  const { data, error } = useApi("durable/calls", { parent: id, limit: STEPS_SHOWN });
  const steps = data?.calls ?? (error ? latest.map((it) => it.status) : []); // workers of an older release have only the latest
  return html`<section>
    <h2>Steps</h2>
    <${Notice}>${error?.message}<//>
    <${Table} label="Steps" rows=${steps} id=${(step) => step.id} columns=${["Step", "Function", "State"]}
      cells=${(it) => [html`<${Link} id=${it.id}>${shown(it.id.replace(/^hypha:step\/\d+\//, ""))}<//>`, short(it.function), html`<${Status} of=${it} />`]} />
    ${steps.length > 0 && stepCount > steps.length && html`<p class="muted">
      ${count(steps.length)} of ${count(stepCount)} steps${data && html`, the unfinished and failed ones first. <a href=${listOf({ parent: id })}>List and filter all steps</a>`}.
    </p>`}
  </section>`;
}

/** Each run of a call is a task, which has the call's id as its name unless the call has a name of its own. */
function Logs({ status, options }) {
  const ownName = options.match(/^named ([^,]*)/)?.[1];
  const search = { function: status.function, name: ownName ?? status.id };
  const isRun = ({ function: name, name: task }) => name === status.function && (ownName ? `${options}, `.startsWith(`named ${task}, `) : task?.trim() === status.id.trim());
  const live = useApi("tasks", { ...search, limit: 1000 });
  const ended = useApi("ended-tasks", { ...search, limit: 1000 });
  const runs = [...(live.data?.tasks ?? []), ...(ended.data?.tasks ?? [])].filter(isRun);
  return html`<section>
    <h2>Log</h2>
    <${Loaded} from=${ended}>${() => html`
      <${Table} label="Runs" rows=${runs.slice(0, RUNS_SHOWN)} columns=${["Run", "Node", "State", "Ended"]}
        cells=${(it) => [html`<a href="#/tasks/${it.id}">Log of attempt ${it.attempt}</a>`, it.node, html`<${Badge} state=${it.suspended ? "suspended" : it.outcome ?? it.state} tone=${it.suspended ? "plain" : undefined} />`, it.ended && html`<${Time} of=${it.ended} />`]} />
      <p class="muted">
        ${runs.length === 0 && (status.node ? "No worker remembers a run of this call; its lines are in the log of the node. " : "The call has not run yet. ")}
        ${(ownName || status.id !== status.id.trim()) && "Other calls of this name are listed too. "}
        <a href="#/${withQuery("tasks", { ...search, show: "ended" })}">Search the ended tasks</a>
      </p>`}
    <//>
  </section>`;
}

/** Indents JSON without reading its numbers. */
function indented(json) {
  let depth = 0;
  return json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\[]|{}|[[\]{},:]/g, (token) => {
    if (token.length > 1) return token;
    if (token === ":") return ": ";
    depth += "[{".includes(token) ? 1 : token === "," ? 0 : -1;
    const newLine = `\n${"  ".repeat(depth)}`;
    return "]}".includes(token) ? newLine + token : token + newLine;
  });
}

/** Workers record who sees values, so they are read only on request. */
function Values({ id }) {
  const [values, setValues] = useState();
  const part = (title, json) => json && html`<p class="muted">${title}</p><pre tabindex="0" aria-label=${title}>${json.length > 100_000 ? json : indented(json)}</pre>`;
  return html`<section>
    <h2>Arguments and result</h2>
    ${values
      ? html`${part("Arguments", values.arguments)}${part("Result", values.result)}${values.problems.map((it) => html`<${Notice}>${it}<//>`)}`
      : html`<${Action} run=${async () => setValues(await post("durable/values", { id }))}>Show values<//>`}
  </section>`;
}
