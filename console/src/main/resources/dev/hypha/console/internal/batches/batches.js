// The batches of the program of `hypha run`: one in full, and a list if there are more.
import { html, useApi, useFinalData, useState, count, duration, short, Badge, Empty, Facts, Loaded, Notice, Table, Time } from "hypha";

const TONES = { remembered: "plain", succeeded: "good", failed: "bad" };
const FAILURES_SHOWN = 5;

export default function Batches({ path: [chosen] }) {
  const list = useApi("batches");
  const isOver = list.data?.programEnded;
  useFinalData(isOver);
  // The console ends with its program, which is no error.
  return html`<${Loaded} from=${isOver ? { data: list.data } : list}>${({ batches }) => {
    const number = chosen ?? current(batches)?.number;
    if (!number) {
      return html`<h1>Batches</h1><section><${Empty} title=${isOver ? "The program has ended without a batch" : "No batch has begun"}>
        Each scope and each step of a pipeline appears here with its first call. <a href="#/tasks">Tasks</a> has all calls.
      <//></section>`;
    }
    const row = batches.find((it) => String(it.number) === String(number));
    return html`
      <${Batch} key=${number} number=${number} row=${row} isOver=${isOver} />
      ${batches.length > 1 && html`<${All} list=${list.data} shown=${row} />`}`;
  }}<//>`;
}

/** The outermost batch that has work left, or else the one that was at work last. */
function current(batches) {
  const end = (batch) => Date.parse(batch.began) + 1000 * batch.elapsedSeconds;
  const hasWork = (batch) => !batch.ended && (batch.runningCalls + batch.waitingCalls > 0 || batch.done < batch.total);
  return batches.findLast(hasWork) ?? batches.toSorted((a, b) => end(b) - end(a))[0];
}

const title = (batch) => batch.functions.map(short).join(", ");
const kind = (batch) => (batch.step ? `step ${batch.step} of a pipeline` : "a scope");
const share = (batch, inputs) => (100 * inputs) / Math.max(batch.total ?? 0, batch.done, 1);
const progress = (batch) => (batch.total ? `${count(batch.done)} of ${count(batch.total)}` : count(batch.done));
const left = ({ leftSeconds: seconds }) => seconds !== null && (seconds < 10 ? `${seconds} s` : duration(seconds));
const speed = (perSecond) => (perSecond >= 1 ? `${count(perSecond >= 10 ? Math.round(perSecond) : perSecond)}/s` : `${count(60 * perSecond)}/min`);

function State({ batch, isOver }) {
  if (!batch.ended && !isOver) return html`<${Badge} state="running" />`;
  if (batch.done < batch.total || batch.runningCalls + batch.waitingCalls > 0) return html`<${Badge} tone="warn" state="ended early" />`;
  return batch.counts.failed > 0 ? html`<${Badge} state="ended with failures" />` : html`<${Badge} state="done" />`;
}

function Batch({ number, row, isOver }) {
  const details = useApi(`batches/${encodeURIComponent(number)}`);
  const batch = details.data?.batch ?? row;
  if (!batch) return html`<h1>Batch</h1><${Loaded} from=${details}>${() => null}<//>`;
  const { running = [], slowest = [], failed = [] } = details.data ?? {};
  return html`
    <h1>${title(batch)} <${State} batch=${batch} isOver=${isOver} /></h1>
    <${Notice} tone="plain">${isOver && "The program has ended, and its console with it. These are its last figures."}<//>
    <${Facts} large of=${{
      Total: batch.total ? count(batch.total) : "unknown",
      Done: count(batch.done),
      Succeeded: count(batch.counts.succeeded),
      Remembered: count(batch.counts.remembered),
      Failed: count(batch.counts.failed),
      ...(batch.ended ? { Took: duration(batch.elapsedSeconds) } : { "Time left": left(batch) || (batch.done === batch.total ? "0 s" : "unknown") }),
    }} />
    <${Figures} batch=${batch} />
    <${Failures} batch=${batch} inputs=${failed} />
    <div class="columns">
      <${Times} heading="Running longest" inputs=${running} />
      <${Times} heading="Slowest" inputs=${slowest} note=${batch.meanRunSeconds !== null && `the mean is ${duration(batch.meanRunSeconds)}`} />
    </div>`;
}

function Bar({ batch }) {
  const parts = Object.keys(TONES).filter((it) => batch.counts[it] > 0);
  return html`<span class="bar" style=${{ justifyContent: "flex-start" }} role="img" aria-label="${progress(batch)} done">
    ${parts.map((it) => html`<i class="ran ${TONES[it]}" style=${{ width: `${share(batch, batch.counts[it])}%` }} />`)}
  </span>`;
}

function Figures({ batch }) {
  const { repeatedAttempts, cancelled } = batch.counts;
  return html`<section>
    ${batch.total
      ? html`<p class="lead">${Math.floor(share(batch, batch.done))} % done</p><${Bar} batch=${batch} />`
      : !batch.ended && html`<p class="muted">For a total and the time left, pass the inputs as a collection, or give their number to a <code>ProgressLine</code>.</p>`}
    <${Facts} of=${{
      Batch: `${batch.number}, ${kind(batch)}`,
      Began: html`<${Time} of=${batch.began} />${!batch.ended && `, ${duration(batch.elapsedSeconds)} ago`}`,
      Speed: batch.perSecond !== null && speed(batch.perSecond),
      Calls: !batch.ended && `${count(batch.runningCalls)} running, ${count(batch.waitingCalls)} waiting`,
      "Repeated attempts": repeatedAttempts > 0 && count(repeatedAttempts),
      "Cancelled, among the failed": cancelled > 0 && count(cancelled),
    }} />
  </section>`;
}

const link = (input) => html`<a href="#/tasks/${input.task}">${input.name}</a>`;

function Failures({ batch, inputs }) {
  const [showsAll, setShowsAll] = useState(false);
  if (!inputs.length) return null;
  const rows = showsAll ? inputs : inputs.slice(0, FAILURES_SHOWN);
  const all = batch.counts.failed - batch.counts.cancelled;
  return html`<section>
    <h2>Failed inputs <small>${all > rows.length && `the latest ${rows.length} of ${count(all)}`}</small></h2>
    <${Table} label="Failed inputs" layout="reasons" rows=${rows} id=${(input) => input.task} columns=${["Input", "Attempts", "Last worker", "Failure"]}
      cells=${(input) => [link(input), input.attempts, input.node, html`<p>${input.failure}</p>`]} />
    ${inputs.length > rows.length && html`<p><button onClick=${() => setShowsAll(true)}>Show ${inputs.length - rows.length} more</button></p>`}
    ${all > inputs.length && html`<p class="muted"><code>hypha run --report FILE</code> lists all of them.</p>`}
  </section>`;
}

function Times({ heading, inputs, note }) {
  const detail = ({ node, attempts, progress: reported }) => [
    node && `on ${node}`,
    attempts > 1 && `attempt ${attempts}`,
    reported && (reported.total > 0 ? `${count(reported.done)} of ${count(reported.total)}` : reported.done > 0 && count(reported.done)),
    reported?.message,
  ].filter(Boolean).join(", ");
  return inputs.length > 0 && html`<section>
    <h2>${heading} <small>${note}</small></h2>
    <${Table} label=${heading} rows=${inputs} id=${(input) => input.task} columns=${["Input", "Time"]}
      cells=${(input) => [html`${link(input)}<br /><small>${detail(input)}</small>`, duration(input.ranSeconds)]} />
  </section>`;
}

function All({ list: { batches, total, notKept, all, programEnded }, shown }) {
  const others = total + notKept - batches.length;
  return html`<section>
    <h2>All batches <small>${count(all.succeeded)} succeeded, ${count(all.remembered)} remembered, ${count(all.failed)} failed</small></h2>
    <${Table} label="Batches" rows=${batches} id=${(batch) => batch.number} columns=${["Batch", "State", "Done", "Failed", "Time", "Progress"]}
      cells=${(batch) => [
        html`<a href="#/batches/${batch.number}" aria-current=${batch === shown ? "true" : null}>${batch.number}. ${title(batch)}</a> <small>${kind(batch)}</small>`,
        html`<${State} batch=${batch} isOver=${programEnded} />`,
        progress(batch),
        count(batch.counts.failed),
        left(batch) ? `${left(batch)} left` : duration(batch.elapsedSeconds),
        batch.total && html`<${Bar} batch=${batch} />`,
      ]} />
    ${others > 0 && html`<p class="muted">and ${count(others)} more, which the sums include</p>`}
  </section>`;
}
