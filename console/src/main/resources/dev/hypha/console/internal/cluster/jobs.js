// The list of all jobs. Libraries add the kinds of job, each with its own script.
import { html, useApi, useEffect, useLimit, useState, post, go, Badge, Empty, Form, Loaded, More, Notice, Search, Table, Time } from "hypha";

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
  const [name, setName] = useState("");
  const [limit, raise] = useLimit();
  const lists = kinds.map((kind) => useApi(kind.route, kind.filters ? { name, limit } : {})); // the kinds never change, so the hooks keep their order
  const leftOut = lists.reduce((sum, { data }) => sum + (data ? data.total - data.jobs.length : 0), 0);
  const jobs = lists
    .flatMap(({ data }, i) => data?.jobs.map((job) => ({ ...job, kind: kinds[i] })) ?? [])
    .filter((job) => job.kind.filters || job.name.toLowerCase().includes(name.trim().toLowerCase()))
    .sort((a, b) => ENDS.includes(a.state) - ENDS.includes(b.state) || Date.parse(b.submitted) - Date.parse(a.submitted));
  return html`
    <div class="row spread"><h1>Jobs</h1><${Search} label="Name of the job" value=${name} set=${setName} /></div>
    ${lists.map((list) => html`<${Loaded} from=${list}>${({ stale }) => html`<${Notice}>${stale}<//>`}<//>`)}
    <section>
      ${jobs.length === 0 && lists.every(({ data }) => data) && html`<${Empty} title=${name ? "No job has such a name" : "No jobs yet"}>
        Submit the example below, or run <code>hypha job submit FILE</code>.
      <//>`}
      <${Table} label="Jobs" rows=${jobs} id=${(job) => job.kind.place(job.id)}
        columns=${["Job", "Kind", "State", "Progress", "Last checkpoint", "Recoveries", "Submitted", "Owner"]}
        cells=${(job) => [
          html`<a href="#/${job.kind.place(job.id)}">${job.name}</a>`,
          job.kind.title,
          html`<${Badge} state=${job.state} />`,
          ...job.kind.cells(job),
          html`<${Time} of=${job.submitted} />`,
          job.owner,
        ]} />
      <${More} label="jobs" shown=${jobs.length} total=${jobs.length + leftOut} raise=${raise} />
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
