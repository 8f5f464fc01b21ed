// The oldest tasks, grouped by function. The nodes filter, so the page never holds more than LIMIT of them.
import { html, useApi, useRef, withQuery, count, duration, short, Badge, Empty, Loaded, Table, Time } from "hypha";
import { Bar, Outcome, ProcessorUse, Progress, TaskLink } from "./attempts.js";
import FailedCalls from "./failed-calls.js";
import { Filters } from "./filters.js";
import Submit from "./submit.js";
import Task from "./task.js";
import Timeline from "./timeline.js";

const LIMIT = 200;
const GROUP_ROWS = 5;
const YOUNGER_GROUPS = 5;
const VIEWS = {
  live: { label: "Not ended", path: "tasks" },
  running: { label: "Started", path: "tasks", filter: { state: "running,waiting,stopping" } },
  queued: { label: "Queued", path: "tasks", filter: { state: "queued,placing" } },
  ended: { label: "Ended", path: "ended-tasks" },
  failed: { label: "Failed" },
  "failed-attempts": { label: "Failed attempts", path: "ended-tasks", filter: { outcome: "threw,timed_out,lost,denied,evicted,incompatible" } },
};

export default function Tasks({ path: [id], query }) {
  if (id === "timeline") return html`<${Timeline} query=${query} />`;
  if (id) return id === "new" ? html`<${Submit} />` : html`<${Task} id=${id} />`;
  return html`
    <div class="row spread">
      <h1>Tasks</h1>
      <span><a href=${withQuery("#/tasks/timeline", { function: query.function })}>Timeline by worker</a> · <a href="#/tasks/new">Run a function</a></span>
    </div>
    <${Filters} place="#/tasks" query=${query} defaults=${{ show: "live" }}>
      <label>Name of the call <input type="search" name="name" /></label>
      <label>Function <input type="search" name="function" /></label>
      <label>Node <input type="search" name="node" /></label>
      <label>Show <select name="show">${Object.entries(VIEWS).map(([key, it]) => html`<option value=${key}>${it.label}</option>`)}</select></label>
    <//>
    ${query.show === "failed" ? html`<${FailedCalls} query=${query} limit=${LIMIT} />` : html`<${List} query=${query} />`}`;
}

function List({ query }) {
  const view = VIEWS[query.show] ?? VIEWS.live;
  const filter = { function: query.function, name: query.name, node: query.node, ...view.filter };
  const filtered = Object.values(filter).some(Boolean);
  const unit = view.path === "tasks" ? "task" : "attempt";
  const answer = useApi(view.path, { ...filter, limit: LIMIT });
  return html`<${Loaded} from=${answer}>${({ tasks, total, notKept }) => html`
    ${(total > 0 || notKept > 0) && html`<p class="total">
      <b>${count(total)} ${total === 1 ? unit : `${unit}s`}</b>, the ${view.path === "tasks" ? "oldest" : "latest"} first.
      ${total > tasks.length && " The filters search all of them."}
      ${notKept > 0 && ` And ${count(notKept)} more have ended on these nodes, not kept.`}
    </p>`}
    ${total === 0
      ? html`<section><${Nothing} filtered=${filtered} query=${query} live=${view.path === "tasks"} /></section>`
      : html`<${view.path === "tasks" ? Groups : Ended} tasks=${tasks} query=${query} filtered=${filtered} />`}`}
  <//>`;
}

function Nothing({ filtered, query, live }) {
  return html`<${Empty} title=${filtered ? "No task matches" : live ? "No task runs or waits" : "No task has ended yet"}>
    ${filtered ? html`<a href="#/tasks">Clear the filters</a>` : html`<a href="#/tasks/new">Run a function</a>`}
    ${live && html`, or look among the <a href=${withQuery("#/tasks", { ...query, show: "ended" })}>ended tasks</a>`}.
  <//>`;
}

/**
 * Sorts tasks by the time of arrival that they had when they were first seen. The clocks of nodes tick at different
 * moments, so by their reported ages the rows would change places with each update.
 */
function useSteadyOrder(tasks) {
  const arrivals = useRef(new Map());
  const now = performance.now() / 1000;
  const key = (task) => `${task.id} ${task.attempt} ${task.node}`;
  const last = arrivals.current;
  arrivals.current = new Map(tasks.map((it, i) => [key(it), last.get(key(it)) ?? now - it.ageSeconds + i / 1e6]));
  return tasks.toSorted((a, b) => arrivals.current.get(key(a)) - arrivals.current.get(key(b)));
}

/** Without filters, every function with tasks has a group, also if none of them is among the oldest. */
function Groups({ tasks, query, filtered }) {
  const functions = Map.groupBy(useApi("functions").data?.functions ?? [], (it) => it.name);
  const size = (name) => (functions.get(name) ?? []).flatMap((it) => Object.values(it.tasks)).reduce((a, b) => a + b, 0);
  const internal = (name) => functions.get(name)?.[0].internal ?? false;
  const groups = Map.groupBy(useSteadyOrder(tasks), (it) => it.function);
  const cut = !filtered && tasks.length === LIMIT;
  const younger = cut ? [...functions.keys()].filter((it) => size(it) && !internal(it) && !groups.has(it)) : [];
  const names = [...groups.keys(), ...younger].sort((a, b) => internal(a) - internal(b));
  const span = tasks[0].ageSeconds;
  return names.map((name) => {
    const all = groups.get(name) ?? [];
    const whole = names.length === 1 || name === query.function;
    const fetched = younger.slice(0, YOUNGER_GROUPS).includes(name);
    const more = (cut ? size(name) : all.length) > (fetched ? GROUP_ROWS : Math.min(all.length, GROUP_ROWS));
    const usual = functions.get(name)?.[0].usualSeconds;
    return html`<section key=${name}>
      <h2 title=${name}>${short(name)} <small>${internal(name) ? "part of Hypha" : usual > 0 && `usually within ${duration(usual)}`}</small></h2>
      <${fetched ? FetchedRows : Rows} name=${name} span=${span} tasks=${whole ? all : all.slice(0, GROUP_ROWS)} />
      ${more && !whole && html`<p><a href=${withQuery("#/tasks", { ...query, function: name })}>
        ${filtered ? "More" : `All ${count(Math.max(size(name), all.length))}`} of ${short(name)}
      </a></p>`}
    </section>`;
  });
}

function FetchedRows({ name, span }) {
  const tasks = useApi("tasks", { function: name, limit: 4 * GROUP_ROWS }).data?.tasks ?? [];
  const own = useSteadyOrder(tasks).filter((it) => it.function === name);
  return html`<${Rows} name=${name} span=${span} tasks=${own.slice(0, GROUP_ROWS)} />`;
}

function Rows({ name, span, tasks }) {
  return html`<${Table} label=${short(name)} layout="even" rows=${tasks} id=${(it) => it.id + it.node}
    columns=${["Task", "State", "Node", "Age", "Timeline"]}
    cells=${(task) => [
      html`<${TaskLink} task=${task} />`,
      html`<${Badge} state=${task.state} /> <${ProcessorUse} task=${task} />`,
      task.node,
      duration(task.ageSeconds),
      html`<${Bar} task=${task} span=${span} />${task.progress && html`<${Progress} of=${task.progress} />`}`,
    ]} />`;
}

function Ended({ tasks }) {
  return html`<section>
    <${Table} label="Ended tasks" columns=${["Task", "Function", "Outcome", "Node", "Ended", "Took"]} rows=${tasks} id=${(it) => it.id + it.ended}
      cells=${(task) => [
        html`<${TaskLink} task=${task} />`,
        short(task.function),
        html`<${Outcome} of=${task} /> <small>${task.suspended ? "Its durable call goes on in the store." : task.failure}</small>`,
        task.node,
        html`<${Time} of=${task.ended} />`,
        duration(task.ageSeconds),
      ]} />
  </section>`;
}
