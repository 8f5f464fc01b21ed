// Orders that can come too late, and the notice that says so.
import { useLayoutEffect, useState } from "../vendor/hooks.js";
import { post } from "./api.js";
import { html } from "./html.js";

let show = () => {};

/** Shows a notice in the frame, where it outlasts the button that caused it. */
export const tell = (title, text, tone = "warn") => show({ title, text, tone });
export const tellUnchanged = (why) => tell("Nothing has changed.", why);
export const dismiss = () => show(null);

/**
 * Posts an order, and returns the answer. If that has changed: false, the frame shows whyUnchanged, which is a string or
 * a function of the answer. The frame does so because the next update often removes the button that sent the order.
 */
export async function order(path, body, whyUnchanged = "It had been carried out before, or it came too late.") {
  dismiss();
  const answer = await post(path, body);
  if (answer.changed === false) tellUnchanged(typeof whyUnchanged === "function" ? whyUnchanged(answer) : whyUnchanged);
  return answer;
}

/** Shows the notice until the user dismisses it, sends another order or opens another address. */
export function OrderNotice() {
  const [notice, setNotice] = useState(null);
  useLayoutEffect(() => {
    show = setNotice;
    addEventListener("hashchange", dismiss);
    return () => removeEventListener("hashchange", dismiss);
  }, []);
  return notice && html`<div class="notice ${notice.tone} row spread" role="alert">
    <span><b>${notice.title}</b> ${notice.text}</span><button onClick=${dismiss}>Dismiss</button>
  </div>`;
}
