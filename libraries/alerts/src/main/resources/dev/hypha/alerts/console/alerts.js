import {
  html, useApi, useLimit, post, count, duration, short,
  Action, Badge, Empty, Facts, Form, Loaded, More, Notice, Plot, Table, Time,
} from "hypha";

const DIGITS = new Intl.NumberFormat("en", { maximumSignificantDigits: 3, notation: "compact" });
const FORMATS = {
  seconds: (it) => (it < 1 ? `${DIGITS.format(it * 1000)} ms` : `${DIGITS.format(it)} s`),
  share: (it) => `${DIGITS.format(it * 100)} %`,
};
const format = (unit) => FORMATS[unit] ?? ((it) => DIGITS.format(it));
const value = (number, unit) => number != null && format(unit)(number) + (FORMATS[unit] ? "" : ` ${unit}`);
const lasted = (it) => duration(((it.until ? Date.parse(it.until) : Date.now()) - Date.parse(it.since)) / 1000);
const user = (identity) => identity.split("/").pop();

const State = ({ of }) => html`
  ${of.state === "open" ? html`<${Badge} state=${of.severity} />` : html`<${Badge} state="ended" tone="plain" />`}
  ${of.silencedBy && html` <${Badge} state="silenced" tone="plain" />`}`;

export default function Alerts({ path }) {
  return path[0] ? html`<${One} id=${path[0]} />` : html`<${All} />`;
}

function All() {
  const [limit, raise] = useLimit(300);
  return html`
    <h1>Alerts</h1>
    <${Loaded} from=${useApi("alerts", { limit })}>${({ alerts, total, series, sends, problems }) => html`<section>
      ${problems.map((text) => html`<${Notice} key=${text}>${text}<//>`)}
      ${alerts.length === 0 && html`<${Empty} title="No alerts">What is unusual for long enough appears here.<//>`}
      <${Table} label="Alerts" rows=${alerts} id=${(it) => it.id} columns=${["Alert", "State", "Actual", "Expected", "Since", "For"]}
        cells=${(it) => [
          html`<a href="#/alerts/${it.id}">${it.title}</a>`,
          html`<${State} of=${it} />`,
          value(it.actual, it.unit),
          value(it.expected, it.unit),
          html`<${Time} of=${it.since} />`,
          lasted(it),
        ]} />
      <${More} label="alerts" shown=${alerts.length} total=${total} raise=${raise} />
      <p class="muted">${count(series)} series are watched. This console ${sends ? "sends alerts to its receivers" : "sends no messages"}.</p>
    </section>`}<//>
    <${Silences} />`;
}

function Silences() {
  const answer = useApi("silences");
  const silences = (answer.data?.silences ?? []).filter((it) => Date.parse(it.until) > Date.now());
  const scope = (it) => ["alert", "node", "function", "rule"].filter((key) => it[key]).map((key) => `${key} ${it[key]}`).join(", ");
  return html`<section>
    <h2>Silences</h2>
    <${Loaded} from=${answer}>${() => null}<//>
    <${Table} label="Silences" rows=${silences} id=${(it) => it.id} columns=${["For", "Author", "Comment", "Until", "Action"]}
      cells=${(it) => [
        scope(it),
        user(it.author),
        it.comment,
        html`<${Time} of=${it.until} />`,
        html`<${Action} label=${`End the silence ${it.id}`} run=${() => post(`silences/${it.id}/end`, {})}>End<//>`,
      ]} />
    <${SilenceForm}>
      <label>Node <input name="node" placeholder="worker-*" /></label>
      <label>Function <input name="function" placeholder="Shop.charge" /></label>
    <//>
  </section>`;
}

function SilenceForm({ alert, children }) {
  return html`<${Form} button="Silence" send=${({ hours, ...rest }) => post("silences", { ...rest, alert, forSeconds: hours * 3600 })}>
    <div class="row">
      ${children}
      <label>For <select name="hours">
        <option value="1">an hour</option><option value="8">8 hours</option><option value="24">a day</option><option value="168">a week</option>
      </select></label>
      <label>Comment <input name="comment" /></label>
    </div>
  <//>`;
}

function One({ id }) {
  return html`<${Loaded} from=${useApi(`alerts/${encodeURIComponent(id)}`)}>${({ alert, symptoms, points }) => html`
    <h1>${alert.title}</h1>
    <section>
      <p><${State} of=${alert} /> ${alert.reason}</p>
      <${Facts} of=${{
        Node: alert.node,
        Function: alert.function && short(alert.function),
        Actual: value(alert.actual, alert.unit),
        Expected: value(alert.expected, alert.unit),
        Since: html`<${Time} of=${alert.since} />`,
        Until: alert.until && html`<${Time} of=${alert.until} />`,
        For: lasted(alert),
        "Silenced by": alert.silencedBy && user(alert.silencedBy),
        Id: alert.id,
      }} />
      ${alert.tasks && html`<p>Tasks that ran then: ${alert.tasks.split(" ").map((task) => html`<a key=${task} href="#/tasks/${task}">${task}</a>${" "}`)}</p>`}
    </section>
    ${points.length > 0 && html`<${Plot} key=${alert.id + alert.unit} title="Actual and expected" points=${points} format=${format(alert.unit)} top=${0}
      series=${[{ key: "value", label: "actual" }, { key: "high", label: "expected up to", color: "good", thin: true }, { key: "low", label: "from", color: "good", thin: true }]}
      band=${["high", "low"]} spans=${[{ from: alert.since, to: alert.until ?? points.at(-1).at, color: "bad" }]} />`}
    <section>
      <h2>Symptoms</h2>
      <ul class="entries">${symptoms.map(({ finding, lasts }, i) => html`
        <li key=${i}>
          ${lasts ? html`<${Badge} state=${finding.severity} />` : html`<${Badge} state="ended" tone="plain" />`}
          <div><a href="#/${finding.link}"><b>${finding.title}</b></a><p class="muted">${finding.reason}</p></div>
        </li>`)}
      </ul>
    </section>
    ${alert.state === "open" && !alert.silencedBy && html`<section><h2>Silence it</h2><${SilenceForm} alert=${alert.id} /></section>`}`}
  <//>`;
}
