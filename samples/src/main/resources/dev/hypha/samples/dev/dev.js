import { html, useApi, post, go, Action, Badge, Loaded, Table } from "hypha";

export default function Dev() {
  const dev = useApi("dev");
  return html`
    <h1>Dev cluster</h1>
    <${Loaded} from=${dev}>${({ cluster, workers, job }) => html`
      <section>
        <h2>Kill a node</h2>
        <p>Each worker is a process on this machine. Kill one, and see on <a href="#/">Now</a> how the others take over.</p>
        <${Table} label="Workers" columns=${["Worker", "State", "Process", "Action"]} rows=${workers} id=${(it) => it.name}
          cells=${({ name, alive, pid }) => [
            name,
            html`<${Badge} state=${alive ? "running" : "dead"} />`,
            alive && pid,
            html`<${Action} danger=${alive} run=${() => post(`dev/workers/${name}/${alive ? "kill" : "start"}`)}>
              ${alive ? "Kill" : "Start"} ${name}
            <//>`,
          ]} />
      </section>
      <section>
        <h2>Cause an alert</h2>
        <p>Make <code>Shop.charge</code> five times slower on one worker. Within a minute, one <a href="#/alerts">alert</a> names both.</p>
        <${Action} run=${() => post(`dev/workers/${workers.at(-1).name}/slow`)}>Slow down ${workers.at(-1).name}<//>
        <${Action} run=${() => post(`dev/workers/${workers.at(-1).name}/slow?factor=1`)}>Let it recover<//>
      </section>
      <section>
        <h2>Run a graph job</h2>
        <p>This job keeps the processors busy for a minute or more. If you kill a worker, it continues from its last checkpoint.</p>
        <pre>${job}</pre>
        <${Action} run=${async () => go(`jobs/${(await post("jobs", job)).id}`)}>Run the job<//>
      </section>
      <section>
        <h2>Connect to it</h2>
        <${Connect} cluster=${cluster} peer=${(workers.find((it) => it.alive) ?? workers[0]).endpoint} />
      </section>`}
    <//>`;
}

function Connect({ cluster, peer }) {
  return html`
    <pre>hypha top --cluster ${cluster} --peer ${peer}</pre>
    <pre>ClusterRuntime.builder().cluster("${cluster}").client().peers("${peer}").start()</pre>
    <p>To run your own functions, start it with <code>hypha dev --class-path JARS --no-load</code>.</p>`;
}
