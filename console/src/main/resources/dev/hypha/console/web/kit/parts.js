// What all screens are made of.
import { html } from "./html.js";
import { Time } from "./time.js";

const TONES = {
  good: ["active", "running", "succeeded", "done"],
  warn: ["slow", "queued", "placing", "pending", "stopping", "paused", "cancelling", "draining", "joining", "cordoned"],
  plain: ["unusual", "waiting", "cancelled", "moved", "left"],
};

export const isPresent = (value) => Boolean(value) || value === 0;

export function Badge({ state, tone = Object.keys(TONES).find((it) => TONES[it].includes(state)) ?? "bad" }) {
  return html`<span class="badge ${tone}">${state.replaceAll("_", " ")}</span>`;
}

export function Notice({ tone = "warn", children }) {
  return children ? html`<p class="notice ${tone}" role="status">${children}</p>` : null;
}

/** Says that there is nothing, and what to do first. */
export function Empty({ title, children }) {
  return html`<div class="empty"><p class="lead">${title}</p><p>${children}</p></div>`;
}

/** Shows an answer of useApi by the function that is its child, with its error and the nodes that it lacks. */
export function Loaded({ from: { data, error, updated }, gaps = true, children: show }) {
  return html`
    ${error && html`<${Notice} tone="bad">${error.message}${data && html` (This is the last known state${updated && html`, of <${Time} of=${updated} />`}.)`}<//>`}
    ${gaps && data?.unanswered?.map((it) => html`<${Notice}><b>${it.node}</b> is missing here: ${it.reason}.<//>`)}
    ${data ? show(data) : !error && html`<progress aria-label="Loading" />`}`;
}

/** Named values. Absent ones are left out. */
export function Facts({ of, large }) {
  return html`<dl class=${large ? "large" : ""}>${Object.entries(of).filter(([, value]) => isPresent(value)).map(([name, value]) => html`
    <div key=${name}><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}
