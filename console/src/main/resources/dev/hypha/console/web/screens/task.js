// One task: what it is doing, and why here.
import { html, useApi, post, count, duration, short, timeText, Action, Badge, Facts, Loaded, Notice, Table } from "hypha";
import { Bar, Outcome, ProcessorUse, Progress, USES, isFailure } from "./attempts.js";

/** Frames of the JDK and of the runtime, which are dimmed. */
const FOREIGN_FRAME = /^(java\.|jdk\.|sun\.|(app\/\/)?dev\.hypha\.core\.)/;
const CHILD_TONES = { succeeded: "good", failed: "bad", cancelled: "plain", running: "busy", queued: "warn" };

export default function Task({ id }) {
  const url = `tasks/${encodeURIComponent(id)}`;
  const status = useApi(url);
  const known = status.data;
  return html`
    <h1>${known ? html`${short(known.function)} <span class="muted">${known.name}</span> <${Outcome} of=${status.error ? { state: "unknown" } : { ...known, suspended: known.outcome === "moved" && known.attempts.at(-1)?.suspended }} />` : "Task"}</h1>
    <${Loaded} from=${status}>${(task) => html`
      ${task.current ? html`<${Live} url=${url} task=${task} />` : html`<${Summary} url=${url} task=${task} /><${Timeline} task=${task} />`}
      ${task.state !== "ended" && html`<${Why} url=${url} />`}
      <${Log} url=${url} />
      <${Details} task=${task} />`}
    <//>`;
}

function Live({ url, task }) {
  const tree = useApi(`${url}/tree`).data;
  const deepest = tree?.calls.find((it) => it.task.id === tree.deepestRunning)?.task;
  return html`
    <${Summary} url=${url} task=${task} deepest=${deepest} />
    ${task.state !== "queued" && html`<${Stack} url=${url} />`}
    <${Timeline} task=${task} calls=${tree?.calls} />`;
}

function Summary({ url, task, deepest }) {
  return html`<section>
    <div class="row spread">
      <div>
        <p class="lead">${task.sentence}${task.current?.processorUse && task.state !== "waiting" && ` It ${USES[task.current.processorUse]}.`}</p>
        ${deepest && html`<p><a href="#/tasks/${deepest.id}">
          <b>Deepest ${deepest.state} child: ${short(deepest.function)} on ${deepest.node}</b>
        </a></p>`}
        ${task.current?.progress && html`<p><${Progress} of=${task.current.progress} /></p>`}
      </div>
      ${task.state !== "ended" && html`
        <${Action} danger confirm="Cancel this task and the calls that it has spawned?" run=${() => post(`${url}/cancel`)}>Cancel<//>`}
    </div>
    ${task.children && html`<${Children} of=${task.children} ended=${task.state === "ended"} />`}
    <${Notice} tone=${isFailure(task.outcome) ? "bad" : "plain"}>${task.failure}<//>
    ${task.result !== null && html`<h2>Result</h2><pre>${JSON.stringify(task.result, null, 2)}</pre>`}
  </section>`;
}

/** How far the calls are that the task has spawned. */
function Children({ of: calls, ended }) {
  const parts = Object.entries(CHILD_TONES).filter(([state]) => calls[state] > 0);
  const done = calls.total - calls.running - calls.queued;
  const label = parts.map(([state]) => `${count(calls[state])} ${state}`).join(", ");
  return html`<div class="children">
    <h2>Its calls <small>${count(done)} of ${count(calls.total)} ${ended ? "have ended" : "spawned so far have ended"}</small></h2>
    <span class="bar" role="img" aria-label=${label}>
      ${parts.map(([state, tone]) => html`<i class="ran ${tone}" style=${{ width: `${(100 * calls[state]) / calls.total}%` }} />`)}
    </span>
    <p class="row">
      ${parts.map(([state, tone]) => html`<${Badge} tone=${tone} state="${count(calls[state])} ${state}" />`)}
      ${calls.lastFailed && html`<a href="#/tasks/${calls.lastFailed}">The latest that failed</a>`}
    </p>
  </div>`;
}

function Stack({ url }) {
  return html`<section>
    <h2>Stack</h2>
    <${Loaded} from=${useApi(`${url}/stack`)}>${({ node, thread, frames }) => html`
      <p class="muted">${thread} on ${node}</p>
      <pre>${frames.map((frame) => html`<span class=${FOREIGN_FRAME.test(frame) ? "muted" : "own"}>${frame}${"\n"}</span>`)}</pre>`}
    <//>
  </section>`;
}

/** The ended attempts, then the tree of the current one, on one time axis. */
function Timeline({ task, calls = [] }) {
  const end = Math.max(task.current ? Date.now() : 0, ...task.attempts.map((it) => Date.parse(it.ended)));
  const rows = [
    ...task.attempts.map((it) => ({ task: it, depth: 0, gap: (end - Date.parse(it.ended)) / 1000 })),
    ...calls.map((it) => ({ ...it, gap: 0 })),
  ];
  const span = Math.max(...rows.map((it) => it.gap + it.task.ageSeconds));
  return rows.length > 0 && html`<section>
    <h2>Attempts and calls</h2>
    <${Table} label="Attempts and calls" layout="even" columns=${["Call", "State", "Node", "Time", "Timeline"]} rows=${rows}
      cells=${({ task: call, depth, gap, childrenNotShown }) => [
        html`<span style=${{ paddingLeft: `${Math.min(depth, 8) * 0.8}rem` }}>
          ${depth ? html`↳ <a href="#/tasks/${call.id}">${short(call.function)}</a>` : `Attempt ${call.attempt}`}
          ${childrenNotShown > 0 && html` <small>with ${count(childrenNotShown)} more calls</small>`}
        </span>`,
        html`<${Outcome} of=${call} /> <${ProcessorUse} task=${call} />`,
        call.node,
        duration(call.ageSeconds),
        html`<${Bar} task=${call} span=${span} gap=${gap} />`,
      ]} />
  </section>`;
}

function Why({ url }) {
  return html`<section>
    <h2>Why it is here</h2>
    <${Loaded} from=${useApi(`${url}/explain`)} gaps=${false}>${({ reasons, placement }) => html`
      ${reasons.map((it) => html`<p>${it}</p>`)}
      ${placement
        ? html`<${Table} label="Placement" columns=${["Node", "Could take it now", "Reason"]} rows=${placement.verdicts}
            cells=${(it) => [it.node, it.admitted ? "yes" : "no", it.reason]} />`
        : html`<p class="muted">Only the client that spawned it knows which other nodes could take it.</p>`}`}
    <//>
  </section>`;
}

function Log({ url }) {
  return html`<section>
    <h2>Log</h2>
    <${Loaded} from=${useApi(`${url}/logs`)} gaps=${false}>${({ lines, notKept }) => html`
      ${notKept > 0 && html`<p class="muted">The last lines, and ${count(notKept)} more, not kept.</p>`}
      ${lines.length
        ? html`<pre>${lines.map((it) => html`<span class="muted">${timeText(it.at)} ${it.node} ${it.level}</span> ${it.text.trimEnd()}${"\n"}`)}</pre>`
        : html`<p class="muted">No lines. What the function logs with SLF4J appears here.</p>`}`}
    <//>
  </section>`;
}

function Details({ task: { id, parent, current, terms, attempts, function: name } }) {
  return html`<section>
    <h2>Details</h2>
    <${Facts} of=${{
      Id: id,
      Function: name,
      "Spawned by": (current ?? attempts[0])?.caller,
      Parent: parent && html`<a href="#/tasks/${parent}">${parent}</a>`,
      "On behalf of": terms?.callers.join(", "),
      Deadline: terms && (terms.remainingSeconds === null ? "none" : `in ${duration(terms.remainingSeconds)}`),
      Priority: terms?.priority,
      Resources: Object.entries(terms?.resources ?? {}).map((it) => it.join("=")).join(", "),
      Checkpoint: [terms?.resumedFromCheckpoint && "resumed from one", terms?.madeCheckpoint && "has made one"].filter(Boolean).join(", "),
    }} />
  </section>`;
}
