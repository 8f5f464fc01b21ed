import {
  html, useApi, useState, post, count, duration, recoveries,
  Action, Badge, Facts, Flow, Form, JobActions, Loaded, Notice, Table, Time,
} from "hypha";

export const example = `name: views
program: views-by-page
sources: {views: {type: json-lines, path: /data/views}}
sinks: {counts: {type: files, path: /data/counts}}
`;

export const route = "streams";
export const filters = true;
export const place = (id) => `jobs/streams/${id}`;
export const claims = async (file) => (await post("job-kind", file)).kind === "stream";

export function cells(job) {
  const { phase, events, rate, steps } = job.progress;
  const progress = steps.length ? `${count(events)} events${phase === "running" ? `, ${perSecond(rate)}` : ""}` : phase;
  return [progress, checkpoint(job), recoveries(job)];
}

const perSecond = (rate) => (rate > 0 && rate < 0.1 ? "under 0.1/s" : `${count(rate < 10 ? rate : Math.round(rate))}/s`);

/** Event times are in UTC, as in the explanations. They are not parsed, because events can have any year. */
const eventTime = (instant) => instant.replace("T", " ").replace(/(\.\d+)?Z/, " UTC");

function checkpoint({ progress: { checkpoint: number, checkpointAgeSeconds: age } }) {
  return number === null ? "none" : `number ${number}${age === null ? "" : `, ${duration(age)} ago`}`;
}

export default function Stream({ url }) {
  const status = useApi(url);
  const stale = useApi(route, { limit: 1 }).data?.stale;
  return html`
    <h1>${status.data?.name ?? "Job"} ${status.data && html`<${Badge} state=${status.data.state} />`}</h1>
    <${Notice}>${stale}<//>
    <${Loaded} from=${status}>${(job) => html`
      <${Summary} url=${url} job=${job} />
      ${job.progress.steps.length > 0 && html`<${Steps} progress=${job.progress} />`}
      <${Savepoints} url="${url}/savepoints" />
      <${Log} url="${url}/logs" />`}
    <//>`;
}

function Summary({ url, job }) {
  const { progress } = job;
  return html`<section>
    ${job.explanation.map((sentence, i) => html`<p class=${i ? "" : "lead"}>${sentence}</p>`)}
    <${Facts} of=${{
      Progress: cells(job)[0],
      Results: count(progress.published),
      Delivery: job.delivery,
      "Event time": progress.eventTime && eventTime(progress.eventTime),
      "Last checkpoint": checkpoint(job),
      Recoveries: recoveries(job),
      Workers: job.workers.join(", "),
      Driver: job.driver && `number ${job.attempt} on ${job.driver}`,
      Owner: job.owner,
      Submitted: html`<${Time} of=${job.submitted} />`,
      Id: job.id,
    }} />
    <${JobActions} url=${url} state=${job.state} warning="End the job ${job.name}? Its open windows give no results until it is resumed." />
  </section>`;
}

/** The time of day, or the date if event time has not reached that day yet. */
function due(instant, now) {
  const [day, time] = eventTime(instant).split(" ");
  return now?.startsWith(day) ? `due ${time} UTC` : `due ${day}`;
}

function Steps({ progress: { steps, phase, eventTime: now } }) {
  const running = phase === "running";
  const aside = (step) => step.aside > 0 && `${count(step.aside)} ${{ input: "broken", output: "refused" }[step.kind] ?? "late"}`;
  const box = (step) => ({
    title: step.name || step.kind,
    lines: [
      [step.name && step.kind, aside(step)].filter(Boolean).join(", "),
      running ? perSecond(step.rate) : `${count(step.in)} in all`,
      step.nextDue && due(step.nextDue, now),
    ],
    hint: `${step.kind} ${step.name}${step.heldBy ? `: ${step.heldBy}` : ""}`,
    tone: step.aside > 0 ? "warn" : step.nextDue ? "good" : "plain",
    load: running ? step.load : 0,
    inputs: step.inputs,
  });
  return html`<section>
    <h2>Steps</h2>
    <${Flow} label="Graph of the steps" boxes=${steps.map(box)} />
    <${Table} label="Steps" rows=${steps} layout="even" columns=${["Step", "In", "Out", "Aside", "Load", "Held back because"]}
      cells=${(step) => [
        html`${step.kind} <b>${step.name}</b>`,
        count(step.in),
        count(step.out),
        aside(step),
        running && `${Math.round(100 * step.load)} %`,
        step.heldBy && html`<small>${step.heldBy}</small>`,
      ]} />
  </section>`;
}

/** A node opens the job's store for each list, so the list is only loaded while the user looks at it. */
function Savepoints({ url }) {
  const [listed, setListed] = useState(false);
  return html`<section>
    <div class="row spread">
      <h2>Savepoints</h2>
      <button onClick=${() => setListed(!listed)}>${listed ? "Hide" : "Show"} the list</button>
    </div>
    ${listed && html`<${SavepointList} url=${url} />`}
    <${Form} button="Save" send=${({ name }) => post(url, { name: name.trim() }).then(() => setListed(true))}>
      <label>Name for a copy of the last checkpoint <input name="name" required /></label>
    <//>
  </section>`;
}

function SavepointList({ url }) {
  return html`<${Loaded} from=${useApi(url)}>${({ savepoints }) => html`
    ${!savepoints.length && html`<p>The job's store has no savepoints.</p>`}
    <${Table} label="Savepoints" columns=${["In the job's store", "Action"]} rows=${savepoints} id=${(name) => name} cells=${(name) => [
      name,
      html`<${Action} danger label="Delete ${name}" confirm="Delete the savepoint ${name}?"
        run=${() => post(`${url}/${encodeURIComponent(name)}/delete`)}>Delete<//>`,
    ]} />`}
  <//>`;
}

function Log({ url }) {
  return html`<section>
    <h2>Log <small>the latest first</small></h2>
    <${Loaded} from=${useApi(url)}>${({ lines }) => html`<pre>${lines.toReversed().join("\n")}</pre>`}<//>
  </section>`;
}
