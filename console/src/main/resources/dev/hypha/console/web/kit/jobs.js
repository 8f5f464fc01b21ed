// What the screens of all kinds of job share.
import { post } from "./api.js";
import { Action } from "./controls.js";
import { html } from "./html.js";

const WISHES = { running: ["Pause", "Cancel"], paused: ["Resume", "Cancel"], failed: ["Resume"], cancelled: ["Resume"] };

/** The buttons that fit the state of a job. The user must confirm the warning to cancel it. */
export function JobActions({ url, state, warning }) {
  return html`<div class="row">${WISHES[state]?.map((wish) => html`
    <${Action} danger=${wish === "Cancel"} confirm=${wish === "Cancel" && warning}
      run=${() => post(`${url}/${wish.toLowerCase()}`)}>${wish}<//>`)}
  </div>`;
}

/** Each driver counts only the workers that it has lost itself. */
export function recoveries({ attempt, progress }) {
  return attempt > 1 ? `${progress.recoveries} since driver ${attempt} took over` : progress.recoveries;
}
