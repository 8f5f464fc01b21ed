// The calls whose last attempt has failed.
import { html, useApi, withQuery, count, short, Badge, Empty, Loaded, Table, Time } from "hypha";
import { TaskLink } from "./attempts.js";

const some = (number, noun) => `${count(number)} ${noun}${number === 1 ? "" : "s"}`;

export default function FailedCalls({ query, limit }) {
  const filter = { function: query.function, name: query.name, node: query.node };
  const attempts = withQuery("#/tasks", { ...filter, show: "failed-attempts" });
  return html`<${Loaded} from=${useApi("failed-calls", { ...filter, limit })}>${({ calls, total, notKept, attemptsNotKept }) => html`
    ${total + notKept + attemptsNotKept > 0 && html`<p class="total">
      <b>${some(total, "call")}</b>, the latest first.
      ${total > calls.length && " The filters search all of them."}
      ${notKept > 0 && ` And ${count(notKept)} more ${query.function ? "of this function " : ""}have failed, not kept.`}
      ${attemptsNotKept > 0 && ` Of the calls of other clients, ${some(attemptsNotKept, "failed attempt")} are not kept.`}
    </p>`}
    <section>${calls.length === 0
      ? html`<${Empty} title=${Object.values(filter).some(Boolean) ? "No such call has failed" : "No call has failed"}>
          A call that is tried again is among the <a href=${attempts}>failed attempts</a>. Durable calls have a screen of their own.
        <//>`
      : html`<${Calls} calls=${calls} />`}
    </section>`}
  <//>`;
}

function Calls({ calls }) {
  return html`
    <${Table} label="Failed calls" layout="reasons" columns=${["Call", "Function", "Attempts", "Node", "Ended", "Outcome"]} rows=${calls} id=${(it) => it.id}
      cells=${(call) => [
        html`<${TaskLink} task=${call} />`,
        short(call.function),
        `${count(call.attempts)}${call.confirmed ? "" : " so far"}`,
        call.node,
        html`<${Time} of=${call.ended} />`,
        html`<${Badge} state=${call.outcome} /> <small>${call.failure}</small>`,
      ]} />
    ${calls.some((it) => !it.confirmed) && html`<p class="muted">
      "So far" means that the console cannot ask the caller. It may still try again, or a worker may have forgotten a later success.
    </p>`}`;
}
