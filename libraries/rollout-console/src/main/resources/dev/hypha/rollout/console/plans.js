import {
  html, useApi, useLimit, useRef, useState, post, go, count, duration,
  Action, Badge, Empty, Facts, FirstOf, Form, Loaded, More, Search, Table, Time,
} from "hypha";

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
  { verb: "retry", text: "Retry" },
  { verb: "retry", text: "Retry afresh", body: { afresh: true } },
  { verb: "skip", text: "Skip", danger: true, needsTenant: true },
  { verb: "cancel", text: "Cancel", danger: true },
  { verb: "rollback", text: "Roll back", danger: true },
];
const USUAL_ORDERS = {
  running: ["pause", "cancel", "rollback"],
  queued: ["pause", "cancel", "rollback"],
  paused: ["resume", "cancel", "rollback"],
  failed: ["retry", "cancel", "rollback"],
  "rollback failed": ["rollback"],
  completed: ["rollback"],
};

const words = (constant) => constant.replaceAll("_", " ");
const counts = (plan) => Object.entries(plan.tasks).map(([state, number]) => `${count(number)} ${state}`).join(", ");
const size = (plan) => Object.values(plan.tasks).reduce((a, b) => a + b, 0);
const State = ({ of }) => html`<${Badge} state=${words(of)} tone=${TONES[of] ?? "plain"} />`;

export default function Plans({ path }) {
  return path.length ? html`<${Plan} url=${`plans/${encodeURIComponent(path[0])}`} />` : html`<${PlanList} />`;
}

function PlanList() {
  const [limit, raise] = useLimit();
  return html`
    <h1>Plans</h1>
    <${Loaded} from=${useApi("plans", { limit })}>${({ plans, total }) => html`<section>
      ${total === 0 && html`<${Empty} title="No plans yet">Check the example below, or run <code>hypha plan submit FILE</code>.<//>`}
      <${Table} label="Plans" rows=${plans} id=${(plan) => plan.id} columns=${["Plan", "State", "Tasks", "Submitted", "Owner"]}
        cells=${(plan) => [
          html`<a href="#/plans/${plan.id}">${plan.name}</a>`,
          html`<${State} of=${plan.state} />`,
          counts(plan),
          html`<${Time} of=${plan.submitted} />`,
          plan.owner,
        ]} />
      <${More} label="plans" shown=${plans.length} total=${total} raise=${raise} />
    </section>`}
    <//>
    <${Submit} />`;
}

/** Only the text whose changes are on the screen can be started. */
function Submit() {
  const [checked, setChecked] = useState();
  const edits = useRef(0);
  function edited() {
    edits.current++;
    setChecked();
  }
  async function check({ file }) {
    const before = edits.current;
    const preview = await post("plan-check", file);
    if (edits.current !== before) throw new Error("The text has changed meanwhile. Check it again.");
    setChecked({ file, preview });
  }
  const rows = checked?.preview.tasks.flatMap(({ tenant, stages }) => stages.flatMap(({ name, steps, changes, unknown }) => {
    const known = [...changes, ...unknown.map((why) => ({ what: `not known: ${why}` }))];
    return (known.length ? known : [{ what: steps.join(", ") }]).map((it) => [tenant, name, it.what, it.before, it.after]);
  }));
  return html`<section>
    <h2>Submit a plan</h2>
    <${Form} button="Check" send=${check}>
      <label>Plan, in YAML or JSON
        <textarea name="file" rows="11" spellcheck=${false} defaultValue=${EXAMPLE} onInput=${edited} />
      </label>
    <//>
    ${checked && html`
      ${checked.preview.warnings.map((text) => html`<p><${Badge} state="warning" tone="warn" /> ${text}</p>`)}
      ${checked.preview.rules.length > 0 && html`<ul>${checked.preview.rules.map((text) => html`<li>${text}</li>`)}</ul>`}
      <${FirstOf} label="changes" rows=${rows} first=${200}>${(some) => html`
        <${Table} label="Changes" columns=${["Tenant", "Stage", "Changes", "Before", "After"]} rows=${some} cells=${(row) => row} />`}
      <//>
      <${Action} run=${async () => go(`plans/${(await post("plans", checked.file)).id}`)}>Start<//>`}
  </section>`;
}

function Plan({ url }) {
  const [limit, raise] = useLimit();
  const [part, setPart] = useState("");
  const status = useApi(url, { limit });
  return html`
    <h1>${status.data?.plan.name ?? "Plan"} ${status.data && html`<${State} of=${status.data.plan.state} />`}</h1>
    <${Loaded} from=${status}>${({ plan, tasks, heartbeat }) => html`
      <section>
        <${Facts} of=${{
          Tasks: counts(plan),
          Driver: heartbeat && html`${heartbeat.node}, last heard at <${Time} of=${heartbeat.at} />`,
          Submitted: html`<${Time} of=${plan.submitted} />`,
          Id: plan.id,
        }} />
        <${Buttons} url=${url} orders=${ordersOfAll(plan, tasks)} waveToApprove=${tasks.find((it) => it.orders.includes("approve"))?.wave} />
      </section>
      <section>
        <div class="row spread"><h2>Tenants</h2><${Search} label="Name of the tenant" value=${part} set=${setPart} /></div>
        ${part.trim() ? html`<${FoundTenants} url=${url} part=${part} />` : html`
          <${Tenants} url=${url} tasks=${tasks} />
          ${size(plan) > tasks.length && html`<p class="muted">These are the ${count(tasks.length)} tasks that matter most now,</p>`}
          <${More} label="tenants" shown=${tasks.length} total=${size(plan)} raise=${raise} />`}
      </section>
      <${Events} url=${url} />`}
    <//>`;
}

/** The tasks that the list leaves out may accept orders that the listed ones do not. */
function ordersOfAll(plan, tasks) {
  const listed = Map.groupBy(tasks, (it) => words(it.state));
  const unlisted = Object.keys(plan.tasks).filter((state) => plan.tasks[state] > (listed.get(state)?.length ?? 0));
  return [...tasks.flatMap((it) => it.orders), ...unlisted.flatMap((state) => USUAL_ORDERS[state] ?? [])];
}

function FoundTenants({ url, part }) {
  const [limit, raise] = useLimit();
  return html`<${Loaded} from=${useApi(url, { tenant: part, limit })}>${({ tasks }) => html`
    ${tasks.length === 0 && html`<p class="muted">No tenant has such a name.</p>`}
    <${Tenants} url=${url} tasks=${tasks} />
    ${tasks.length >= limit && html`<${More} label="tenants" raise=${raise} />`}`}
  <//>`;
}

function Tenants({ url, tasks }) {
  return html`<${Table} label="Tenants" rows=${tasks} id=${(task) => task.tenant} columns=${["Tenant", "State", "Stages", "Last good version", "Orders"]}
    cells=${(task) => [
      html`<div>${task.tenant}</div><small>wave ${task.wave}</small>`,
      html`<${State} of=${task.state} /> ${task.times.duration !== null && html`<small>after ${duration(task.times.duration)}</small>`}
        ${task.requested && html`<div>${task.requested} after this stage</div>`}<div>${task.detail}</div>`,
      task.stages.map(({ name, state, health }) => html`<div>${name} <${State} of=${state} /></div>${health && html`<small>health: ${health}</small>`}`),
      task.lastGoodVersion,
      html`<${Buttons} url=${url} orders=${task.orders} tenant=${task.tenant} conflict=${task.detail.includes("HYP-ROLL-004")} />`,
    ]} />`;
}

function Events({ url }) {
  const [limit, raise] = useLimit(50);
  const ofTasks = useApi(`${url}/events`, { after: -1, limit });
  const ofPlan = useApi(`${url}/plan-events`, { after: -1, limit });
  const events = [ofTasks, ofPlan].flatMap(({ data }) => data?.events ?? []).sort((a, b) => a.position - b.position).slice(-limit).reverse();
  return html`<section>
    <h2>Latest events</h2>
    <${Loaded} from=${ofPlan.error ? ofPlan : ofTasks}>${() => html`
      <${Table} label="Events" rows=${events} id=${(it) => it.position} columns=${["Time", "Tenant", "Event", "Details"]} cells=${(it) => [
        html`<${Time} of=${it.at} />`,
        it.tenant ?? "all",
        words(it.kind),
        Object.entries(it.details).reverse().map((pair) => pair.join(": ")).join("; "),
      ]} />
      ${events.length >= limit && html`<${More} label="events" raise=${raise} />`}`}
    <//>
  </section>`;
}

function Buttons({ url, orders, tenant, conflict, waveToApprove: wave }) {
  const approving = wave === undefined ? [] : [{ verb: "approve", text: `Approve wave ${wave}`, body: { wave } }];
  const overwriting = BUTTONS.filter(({ verb, body }) => conflict && !body && ["retry", "rollback"].includes(verb))
    .map(({ verb, text }) => ({ verb, text: `${text} and overwrite`, body: { overwrite: true }, danger: true }));
  const offered = [...approving, ...BUTTONS, ...overwriting].filter(({ verb, needsTenant }) => orders.includes(verb) && (tenant || !needsTenant));
  return html`<div class="row">${offered.map(({ verb, text, body, danger }) => html`
    <${Action} key=${text} danger=${danger} label=${tenant && `${text} ${tenant}`} confirm=${danger && `${text} ${tenant ?? "all tenants"}?`}
      run=${() => post(`${url}/${verb}`, { ...body, tenants: tenant && [tenant] })}>${text}<//>`)}
  </div>`;
}
