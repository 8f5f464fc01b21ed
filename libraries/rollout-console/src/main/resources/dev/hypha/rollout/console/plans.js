import { html, useApi, useState, post, go, clock, count, date, duration, Action, Badge, Empty, Facts, Form, Loaded, Table } from "hypha";

const EXAMPLE = `name: larger-pool
settings: {version: 2, pool: 20}
stages:
  - name: resize
    steps:
      - type: set-configuration
        target: \${folder}/\${tenant}.properties
        set: {pool: "\${pool}"}
    health: none
tenants: [acme, {name: globex, wave: 2, settings: {pool: 50}}]
`;

const TONES = { completed: "good", running: "good", failed: "bad", rollback_failed: "bad", paused: "warn", rolling_back: "warn" };
const BUTTONS = [
  { verb: "pause", text: "Pause" },
  { verb: "resume", text: "Resume" },
  { verb: "approve", text: "Approve the wave", onlyFor: "plan" },
  { verb: "retry", text: "Retry" },
  { verb: "retry", text: "Retry afresh", body: { afresh: true } },
  { verb: "skip", text: "Skip", danger: true, onlyFor: "tenant" },
  { verb: "cancel", text: "Cancel", danger: true },
  { verb: "rollback", text: "Roll back", danger: true },
];

const words = (constant) => constant.replaceAll("_", " ");
const counts = (plan) => Object.entries(plan.tasks).map(([state, number]) => `${count(number)} ${state}`).join(", ");
const State = ({ of }) => html`<${Badge} state=${words(of)} tone=${TONES[of] ?? "plain"} />`;

export default function Plans({ path }) {
  return path.length ? html`<${Plan} url=${`plans/${encodeURIComponent(path[0])}`} />` : html`<${PlanList} />`;
}

function PlanList() {
  return html`
    <h1>Plans</h1>
    <${Loaded} from=${useApi("plans")}>${({ plans, total }) => html`<section>
      ${total === 0 && html`<${Empty} title="No plans yet">Check the example below, or run <code>hypha plan submit FILE</code>.<//>`}
      <${Table} label="Plans" rows=${plans} id=${(plan) => plan.id} columns=${["Plan", "State", "Tasks", "Submitted", "Owner"]}
        cells=${(plan) => [html`<a href="#/plans/${plan.id}">${plan.name}</a>`, html`<${State} of=${plan.state} />`, counts(plan), date(plan.submitted), plan.owner]} />
      ${total > plans.length && html`<p class="muted">and ${count(total - plans.length)} older ones</p>`}
    </section>`}
    <//>
    <${Submit} />`;
}

/** Only the text whose changes are on the screen can be started. */
function Submit() {
  const [checked, setChecked] = useState();
  const rows = checked?.preview.tasks.flatMap(({ tenant, stages }) => stages.flatMap(({ name, steps, changes, unknown }) => {
    const known = [...changes, ...unknown.map((why) => ({ what: `not known: ${why}` }))];
    return (known.length ? known : [{ what: steps.join(", ") }]).map((it) => [tenant, name, it.what, it.before, it.after]);
  }));
  return html`<section>
    <h2>Submit a plan</h2>
    <${Form} button="Check" send=${async ({ file }) => setChecked({ file, preview: await post("plan-check", file) })}>
      <label>Plan, in YAML or JSON
        <textarea name="file" rows="11" spellcheck=${false} defaultValue=${EXAMPLE} onInput=${() => setChecked()} />
      </label>
    <//>
    ${checked && html`
      ${checked.preview.warnings.map((text) => html`<p><${Badge} state="warning" tone="warn" /> ${text}</p>`)}
      ${checked.preview.rules.length > 0 && html`<ul>${checked.preview.rules.map((text) => html`<li>${text}</li>`)}</ul>`}
      <${Table} label="Changes" columns=${["Tenant", "Stage", "Changes", "Before", "After"]} rows=${rows.slice(0, 200)} cells=${(row) => row} />
      ${rows.length > 200 && html`<p class="muted">and ${count(rows.length - 200)} more</p>`}
      <${Action} run=${async () => go(`plans/${(await post("plans", checked.file)).id}`)}>Start<//>`}
  </section>`;
}

function Plan({ url }) {
  const status = useApi(url);
  const ofTasks = useApi(`${url}/events`, { after: -1, limit: 50 }).data?.events ?? [];
  const ofPlan = useApi(`${url}/plan-events`, { after: -1, limit: 50 }).data?.events ?? [];
  const events = [...ofTasks, ...ofPlan].sort((a, b) => a.position - b.position).slice(-50);
  return html`
    <h1>${status.data?.plan.name ?? "Plan"} ${status.data && html`<${State} of=${status.data.plan.state} />`}</h1>
    <${Loaded} from=${status}>${({ plan, tasks, heartbeat }) => html`
      <section>
        <${Facts} of=${{
          Tasks: counts(plan),
          Driver: heartbeat && `${heartbeat.node}, last heard at ${clock(heartbeat.at)}`,
          Submitted: date(plan.submitted),
          Id: plan.id,
        }} />
        <${Buttons} url=${url} orders=${tasks.flatMap((task) => task.orders)} />
      </section>
      <section>
        <h2>Tenants</h2>
        <${Table} label="Tenants" rows=${tasks} id=${(task) => task.tenant} columns=${["Tenant", "State", "Stages", "Last good version", "Orders"]}
          cells=${(task) => [
            html`<div>${task.tenant}</div><small>wave ${task.wave}</small>`,
            html`<${State} of=${task.state} /> ${task.times.duration !== null && html`<small>after ${duration(task.times.duration)}</small>`}
              ${task.requested && html`<div>${task.requested} after this stage</div>`}<div>${task.detail}</div>`,
            task.stages.map(({ name, state, health }) => html`<div>${name} <${State} of=${state} /></div>${health && html`<small>health: ${health}</small>`}`),
            task.lastGoodVersion,
            html`<${Buttons} url=${url} orders=${task.orders} tenant=${task.tenant} conflict=${task.detail.includes("HYP-ROLL-004")} />`,
          ]} />
        ${Object.values(plan.tasks).reduce((a, b) => a + b, 0) > tasks.length && html`<p class="muted">
          These are the ${tasks.length} tasks that matter most now. <code>hypha plan status</code> lists all.
        </p>`}
      </section>
      <section>
        <h2>Latest events</h2>
        <${Table} label="Events" rows=${events.toReversed()} id=${(it) => it.position} columns=${["Time", "Tenant", "Event", "Details"]}
          cells=${(it) => [clock(it.at), it.tenant ?? "all", words(it.kind), Object.entries(it.details).reverse().map((pair) => pair.join(": ")).join("; ")]} />
      </section>`}
    <//>`;
}

function Buttons({ url, orders, tenant, conflict }) {
  const scope = tenant ? "tenant" : "plan";
  const overwriting = BUTTONS.filter(({ verb, body }) => conflict && !body && ["retry", "rollback"].includes(verb))
    .map(({ verb, text }) => ({ verb, text: `${text} and overwrite`, body: { overwrite: true }, danger: true }));
  return html`<div class="row">${[...BUTTONS, ...overwriting].filter(({ verb, onlyFor = scope }) => orders.includes(verb) && onlyFor === scope).map(({ verb, text, body, danger }) => html`
    <${Action} key=${text} danger=${danger} label=${tenant && `${text} ${tenant}`} confirm=${danger && `${text} ${tenant ?? "all tenants"}?`}
      run=${() => post(`${url}/${verb}`, { ...body, tenants: tenant && [tenant] })}>${text}<//>`)}
  </div>`;
}
