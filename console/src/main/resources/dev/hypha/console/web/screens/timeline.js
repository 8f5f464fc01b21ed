// A batch with a lane for each worker, which shows idle workers and stragglers. All times are seconds before the answer.
import { html, useApi, count, duration, short, Badge, Empty, Loaded, Notice, Table, Time } from "hypha";
import { TaskLink, USES, isFailure, processorPhrases } from "./attempts.js";
import { Filters } from "./filters.js";

const PERIODS = { 10: "10 seconds", 60: "1 minute", 300: "5 minutes", 3600: "1 hour", 86400: "1 day" };
const DEFAULTS = { seconds: 300 };
const LEGEND = {
  succeeded: "good", computes: "busy", "waits by itself": "plain", "waits for its calls": "plain", "cancelled, moved or suspended": "warn", "failed or abandoned": "bad",
};
const AXIS_SECONDS_MIN = 0.1;
/** A little more than one tick of a node's clock, by which a run may seem to overlap the one before it. */
const OVERLAP_SECONDS = 0.03;
const ROW_PIXELS = 18;
const LANE_PIXELS_MAX = 144;
const LONGEST = 5;

const endOf = (run) => run.startedAgoSeconds - run.ranSeconds;
const plural = (number, noun) => `${count(number)} ${noun}${number === 1 ? "" : "s"}`;
const waitsForCalls = (run) => run.parent && run.processorUse === "waits_by_itself";
const isSample = (lane) => lane.completeForSeconds !== null;

function stateOf({ outcome, processorUse, parent }) {
  if (outcome && processorUse) return { state: "abandoned", tone: "bad" };
  const state = outcome ?? USES[waitsForCalls({ processorUse, parent }) ? "waits_for_calls" : processorUse];
  return { state, tone: LEGEND[state] ?? (isFailure(outcome) ? "bad" : "warn") };
}

export default function Timeline({ query }) {
  const seconds = query.seconds || DEFAULTS.seconds;
  const answer = useApi("timeline", { function: query.function, caller: query.caller, seconds });
  return html`
    <div class="row spread"><h1>Timeline</h1><a href="#/tasks">List of tasks</a></div>
    <${Filters} place="#/tasks/timeline" query=${query} defaults=${DEFAULTS}>
      <label>Function <input type="search" name="function" /></label>
      <label>Caller <input type="search" name="caller" /></label>
      <label>Period <select name="seconds">${Object.entries(PERIODS).map(([value, it]) => html`<option value=${value}>${it}</option>`)}</select></label>
    <//>
    <${Loaded} from=${answer}>${({ at, lanes }) => html`
      <${Batch} at=${at} lanes=${lanes} seconds=${Number(seconds)} filtered=${Boolean(query.function || query.caller)} />`}
    <//>`;
}

/** Reaches from the first call of the period to the last, so that a batch that has ended fills it too. */
function axisOf(runs, queued, seconds) {
  const to = queued > 0 || runs.length === 0 ? 0 : Math.min(...runs.map(endOf));
  const first = runs.length === 0 ? seconds : Math.min(seconds, Math.max(...runs.map((it) => it.startedAgoSeconds)));
  const span = Math.max(first - to, AXIS_SECONDS_MIN);
  return { from: to + span, to, span, percent: (ago) => 100 * Math.min(1, Math.max(0, (to + span - ago) / span)) };
}

function Batch({ at, lanes, seconds, filtered }) {
  const runs = lanes.flatMap((lane) => lane.runs.map((it) => ({ ...it, node: lane.node })));
  const queued = lanes.reduce((sum, it) => sum + it.queued, 0);
  const axis = axisOf(runs, queued, seconds);
  const sampled = lanes.some(isSample);
  return html`
    <section class="lanes">
      ${runs.length + queued === 0
        ? html`<${Empty} title="No call to draw">Choose a longer period or other filters, or <a href="#/tasks/new">run a function</a>.<//>`
        : html`<p class="total"><b>${sampled && "At least "}${plural(runs.length, "call")} in ${duration(axis.span)}</b>${queued > 0 && `, and ${count(queued)} not begun`}</p>`}
      <${Notice}>${sampled && "The hatched parts may show only a sample of the calls, so a gap there need not be idle time."}<//>
      ${lanes.map((lane) => html`<${Lane} key=${lane.node} lane=${lane} axis=${axis} filtered=${filtered} />`)}
      <div class="lane"><small class="axis">
        <span><${Time} of=${Date.parse(at) - 1000 * axis.from} /></span>
        <span>+${duration(axis.span / 2)}</span>
        <span>${axis.to === 0 ? "now" : `+${duration(axis.span)}`}</span>
      </small></div>
      <p class="row">${Object.entries(LEGEND).map(([state, tone]) => html`<${Badge} state=${state} tone=${tone} />`)}</p>
    </section>
    ${runs.length > 0 && html`<${Longest} runs=${runs} />`}`;
}

/** Gives each run the first row that is free at its start. A lane has at least one row for each processor. */
function inRows({ runs, processors }) {
  const ends = Array(processors.count).fill(Infinity);
  const placed = runs.map((run) => {
    const free = ends.findIndex((end) => end + OVERLAP_SECONDS >= run.startedAgoSeconds);
    const row = free < 0 ? ends.length : free;
    ends[row] = run.processorUse ? -Infinity : endOf(run);
    return { run, row };
  });
  return { placed, rows: ends.length };
}

/** The drawing is for the eye and the mouse. The texts beside it and the table of the longest calls serve the keyboard. */
function Lane({ lane, axis, filtered }) {
  const { node, runs, processors, queued } = lane;
  const { placed, rows } = inRows(lane);
  const pixels = Math.min(ROW_PIXELS, LANE_PIXELS_MAX / rows);
  const others = queued - processors.waitingForProcessor;
  const phrases = [...processorPhrases(processors, runs.filter(waitsForCalls).length), ...(others > 0 ? [`${count(others)} queued for a slot, resources or their function's limit`] : [])];
  return html`<div class="lane" role="group" aria-label=${node}>
    <div>
      <b>${node}</b> ${processors.stuck && html`<${Badge} state="stuck" />`}<br />
      <small>${isSample(lane) && "at least "}${plural(runs.length, "call")}<br />${plural(processors.count, "processor")}</small>
    </div>
    <div class="track" aria-hidden="true" style=${{ height: `${rows * pixels}px` }}>
      ${placed.map(({ run, row }) => html`<${Run} run=${run} axis=${axis} top=${row * pixels} height=${0.85 * pixels} />`)}
      ${isSample(lane) && html`<i style=${{ width: `${axis.percent(lane.completeForSeconds)}%` }} />`}
    </div>
    <small>${phrases.length > 0 ? phrases.map((it) => html`<div>${it}</div>`) : filtered ? "none of these calls now" : "idle now"}</small>
  </div>`;
}

function Run({ run, axis, top, height }) {
  const { state, tone } = stateOf(run);
  const left = axis.percent(run.startedAgoSeconds);
  return html`<a class=${tone} href="#/tasks/${run.id}" tabindex="-1"
    title="${short(run.function)} ${run.name ?? run.id}: ${state}, ${duration(run.ranSeconds)}"
    style=${{ left: `${left}%`, width: `calc(${axis.percent(endOf(run)) - left}% - 1px)`, top: `${top}px`, height: `${Math.max(1, height)}px` }} />`;
}

/** Parents come last, because each lasts at least as long as the straggler for which it waits. */
function Longest({ runs }) {
  const sorted = runs.toSorted((a, b) => b.ranSeconds - a.ranSeconds);
  return html`<section>
    <h2>Longest calls <small>the median of those drawn is ${duration(sorted[Math.floor(sorted.length / 2)].ranSeconds)}</small></h2>
    <${Table} label="Longest calls" columns=${["Task", "Function", "State", "Node", "Ran"]} rows=${sorted.toSorted((a, b) => a.parent - b.parent).slice(0, LONGEST)}
      cells=${(run) => [html`<${TaskLink} task=${run} />`, short(run.function), html`<${Badge} ...${stateOf(run)} />`, run.node, duration(run.ranSeconds)]} />
  </section>`;
}
