// The list of all jobs. Libraries add the kinds of job, each with its own script.
import { html, useApi, useEffect, useState, post, go, count, date, Badge, Empty, Form, Loaded, Notice, Table } from "hypha";

const ENDS = ["done", "failed", "cancelled"];

export default function Jobs({ path, session }) {
  const [kinds, setKinds] = useState({});
  useEffect(() => {
    Promise.all(session.jobKinds.map(async (kind) => ({ ...kind, ...(await import(`./${kind.name}.js`)) })))
      .then((data) => setKinds({ data }), (error) => setKinds({ error }));
  }, []);
  return html`<${Loaded} from=${kinds}>${(all) => html`<${path.length ? Job : JobList} kinds=${all} path=${path} />`}<//>`;
}

function Job({ kinds, path }) {
  const id = path.at(-1);
  const kind = kinds.find((it) => it.place(id) === `jobs/${path.join("/")}`);
  if (!kind) return html`<h1>Not found</h1><${Empty} title="There is no such job">See <a href="#/jobs">all jobs</a>.<//>`;
  return html`<${kind.default} url=${`${kind.route}/${encodeURIComponent(id)}`} />`;
}

function JobList({ kinds }) {
  const lists = kinds.map((kind) => useApi(kind.route)); // the kinds never change, so the hooks keep their order
  const total = lists.reduce((sum, { data }) => sum + (data?.total ?? 0), 0);
  const jobs = lists
    .flatMap(({ data }, i) => data?.jobs.map((job) => ({ ...job, kind: kinds[i] })) ?? [])
    .sort((a, b) => ENDS.includes(a.state) - ENDS.includes(b.state) || Date.parse(b.submitted) - Date.parse(a.submitted));
  return html`
    <h1>Jobs</h1>
    ${lists.map((list) => html`<${Loaded} from=${list}>${({ stale }) => html`<${Notice}>${stale}<//>`}<//>`)}
    <section>
      ${lists.every(({ data }) => data?.total === 0) && html`<${Empty} title="No jobs yet">
        Submit the example below, or run <code>hypha job submit FILE</code>.
      <//>`}
      <${Table} label="Jobs" rows=${jobs} id=${(job) => job.kind.place(job.id)}
        columns=${["Job", "Kind", "State", "Progress", "Last checkpoint", "Recoveries", "Submitted", "Owner"]}
        cells=${(job) => [
          html`<a href="#/${job.kind.place(job.id)}">${job.name}</a>`,
          job.kind.title,
          html`<${Badge} state=${job.state} />`,
          ...job.kind.cells(job),
          date(job.submitted),
          job.owner,
        ]} />
      ${total > jobs.length && html`<p class="muted">and ${count(total - jobs.length)} older ones</p>`}
    </section>
    <section>
      <h2>Submit a job</h2>
      <${Form} button="Submit" send=${({ file }) => submit(kinds, file)}>
        <label>Job file, in YAML or JSON <textarea name="file" rows="7" spellcheck=${false} defaultValue=${kinds[0].example} /></label>
      <//>
    </section>`;
}

async function submit(kinds, file) {
  const claims = await Promise.all(kinds.map((it) => it.claims?.(file)));
  const kind = kinds[claims.indexOf(true)] ?? kinds.find((it) => !it.claims) ?? kinds[0];
  go(kind.place((await post(kind.route, file)).id));
}
