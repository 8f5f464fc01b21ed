import {
  html, useApi, count, duration, recoveries,
  Badge, Facts, FirstOf, JobActions, Loaded, Notice, Plot, Table, Time,
} from "hypha";

export const example = `name: ranks
source: {type: rmat, scale: 14, edge-factor: 16, seed: 1}
algorithm: {name: pagerank, iterations: 1000}
sink: none
execution: {workers: 1}
`;

const MARKS = { loss: "bad", recovery: "warn" };

export const route = "jobs";
export const filters = true;
export const place = (id) => `jobs/${id}`;
export const cells = (job) => [html`superstep ${job.progress.superstep} <${Remaining} job=${job} />`, checkpoint(job), recoveries(job)];

export default function Job({ url }) {
  const status = useApi(url);
  const stale = useApi("jobs", { limit: 1 }).data?.stale;
  const why = useApi(`${url}/explain`).data;
  const timeline = useApi(`${url}/events`);
  const events = timeline.data?.events ?? [];
  const points = useApi(`${url}/metrics`).data?.points ?? [];
  const marks = events.filter((it) => MARKS[it.kind]).map((it) => ({ at: it.at, label: it.kind, color: MARKS[it.kind] }));
  return html`
    <h1>${status.data?.name ?? "Job"} ${status.data && html`<${Badge} state=${status.data.state} />`}</h1>
    <${Notice}>${stale}<//>
    <${Loaded} from=${status}>${(job) => html`
      <section>
        <p class="lead">${why?.state} ${why?.crash}</p>
        <${Facts} of=${{
          Superstep: html`${job.progress.superstep} <${Remaining} job=${job} />`,
          "Last checkpoint": checkpoint(job),
          Recoveries: recoveries(job),
          Workers: job.workers.join(", "),
          Driver: job.driver && `number ${job.attempt} on ${job.driver}`,
          Graph: job.result && `${count(job.result.vertices)} vertices, ${count(job.result.edges)} edges`,
          Owner: job.owner,
          Submitted: html`<${Time} of=${job.submitted} />`,
          Id: job.id,
        }} />
        <${JobActions} url=${url} state=${job.state} warning="End the job ${job.name} without results?" />
      </section>
      ${(points.length > 1 || job.state === "running") && html`<div class="columns">
        <${Plot} title="Supersteps" points=${points} marks=${marks} series=${[
          { key: "superstep", label: "finished" },
          { key: "checkpointed", label: "last checkpoint", color: "good", stepped: true },
        ]} />
        <${Plot} title="Work in a superstep" points=${points} series=${[
          { key: "messages", label: "messages" },
          { key: "active", label: "active vertices", color: "warn" },
        ]} />
      </div>`}
      <section>
        <h2>Timeline</h2>
        <${Loaded} from=${timeline}>${() => html`<${Timeline} events=${events} />`}<//>
      </section>`}
    <//>`;
}

function Timeline({ events }) {
  return html`<${FirstOf} label="events" rows=${condensed(events)} first=${200}>${(some) => html`
    <${Table} label="Timeline" columns=${["Time", "Kind", "What happened"]} rows=${some} cells=${(it) => [
      html`<${Time} of=${it.at} />`,
      it.kind !== "note" && html`<${Badge} state=${it.kind} tone=${MARKS[it.kind] ?? "good"} />`,
      it.text,
    ]} />`}
  <//>`;
}

/** The latest events first. Of consecutive checkpoints only the last one matters. */
function condensed(events) {
  return events.filter((it, i) => it.kind !== "checkpoint" || events[i + 1]?.kind !== "checkpoint").reverse();
}

function checkpoint({ state, progress: { checkpointed, checkpointAgeSeconds: age } }) {
  if (state === "done") return null;
  return checkpointed === null ? "none" : `superstep ${checkpointed}${age === null ? "" : `, ${duration(age)} ago`}`;
}

function Remaining({ job: { state, submitted, progress: { restSeconds } } }) {
  if (state !== "running" || restSeconds === null) return null;
  const elapsed = (Date.now() - Date.parse(submitted)) / 1000;
  return html`<progress aria-label="Time so far" value=${elapsed} max=${elapsed + restSeconds} /> <small>${duration(restSeconds)} to go</small>`;
}
