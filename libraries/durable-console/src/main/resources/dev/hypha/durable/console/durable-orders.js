// Retries or cancels all calls of a filter. The question selects the calls, and the order names just those.
import { html, useState, post, withQuery, count, Action } from "hypha";
import { Link } from "./durable-parts.js";

const VERBS = { retry: ["Retry", "retried"], cancel: ["Cancel", "cancelled"] };
const UNANSWERED = `hypha-durable-order ${location.pathname}`;

const calls = (number) => `${count(number)} ${number === 1 ? "call" : "calls"}`;

/** An order stays in the tab until it is answered, so that it can be repeated after a restart of the console. */
const unanswered = {
  get: () => JSON.parse(sessionStorage.getItem(UNANSWERED)),
  set: (question) => sessionStorage.setItem(UNANSWERED, JSON.stringify({ ...question, isRepeated: true })),
  clear: () => sessionStorage.removeItem(UNANSWERED),
};

export function ForAll({ filter }) {
  const [question, setQuestion] = useState(unanswered.get);
  const [answer, setAnswer] = useState();
  async function ask(order) {
    setAnswer(null);
    setQuestion({ order, ...(await post(withQuery("durable/selection", { ...filter, order }), {})) });
  }
  function close() {
    unanswered.clear();
    setQuestion(null);
  }
  async function give() {
    unanswered.set(question);
    setAnswer({ order: question.order, ...(await post(`durable/${question.order}-all`, { selection: question.selection })) });
    close();
  }
  if (question) return html`<${Question} of=${question} give=${give} close=${close} />`;
  const states = filter.state?.split(",") ?? [];
  const mayRetry = filter.blocked === "true" || states.some((it) => it === "failed" || it === "cancelled");
  const mayCancel = states.length > 0 ? states.some((it) => it !== "succeeded" && it !== "cancelled") : Object.keys(filter).some((it) => it !== "steps");
  return html`
    <p class="row">
      ${mayRetry && html`<${Action} run=${() => ask("retry")}>Retry all…<//>`}
      ${mayCancel && html`<${Action} danger run=${() => ask("cancel")}>Cancel all…<//>`}
    </p>
    ${answer && html`<${Answer} of=${answer} />`}`;
}

function Question({ of: { order, count: number, forbidden, more, isRepeated }, give, close }) {
  const [verb, done] = VERBS[order];
  return html`<div class="notice warn" role="alertdialog" aria-label="${verb} all">
    <p>${number === 0 ? html`<b>No call of this filter can be ${done}.</b>`
      : isRepeated ? html`<b>An order to ${order} ${calls(number)} has not been answered.</b> It is safe to repeat: calls that it has reached are skipped.`
      : html`<b>${verb} ${calls(number)}?</b> Calls that come to fit the filter later are not affected.`}</p>
    ${forbidden > 0 && html`<p>Your rights do not cover ${count(forbidden)} more.</p>`}
    ${more && html`<p>More calls fit than one order takes. Give another one afterwards.</p>`}
    <div class="row">
      ${number > 0 && html`<${Action} danger=${order === "cancel"} run=${give}>${verb} ${calls(number)}<//>`}
      <button onClick=${close}>Close</button>
    </div>
  </div>`;
}

function Answer({ of: { order, done, skipped, refused, reasons } }) {
  const listed = Object.entries(reasons);
  return html`<div class="notice ${refused > 0 || done === 0 ? "warn" : "good"}" role="status">
    <p><b>${calls(done)} ${VERBS[order][1]}.</b>${skipped > 0 && ` ${count(skipped)} had changed since the question, or have ended with their workflow.`}</p>
    ${refused > 0 && html`<details>
      <summary>${count(refused)} refused${listed.length < refused && `; the first ${count(listed.length)} of them`}</summary>
      ${listed.map(([id, why]) => html`<p><${Link} id=${id} />: ${why}</p>`)}
    </details>`}
  </div>`;
}
