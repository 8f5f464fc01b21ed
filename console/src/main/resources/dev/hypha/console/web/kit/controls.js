// Buttons and forms that send a request, show that it is under way, and show why it failed.
import { useLayoutEffect, useRef, useState } from "../vendor/hooks.js";
import { html } from "./html.js";
import { dismiss, tell } from "./orders.js";

const READING_MILLIS = 10_000;
const REACTION_MILLIS = 700;

let aimedAt = -Infinity;
for (const type of ["pointermove", "wheel"]) addEventListener(type, () => (aimedAt = performance.now()), { capture: true, passive: true });

/** The second click of a double click would repeat an order, or undo it. */
const isRepeated = (click) => click.detail > 1;

function useAttempt() {
  const [{ busy, error }, setState] = useState({});
  const control = useRef({}).current;

  /** The update after a refusal often removes the control, before anybody can read its error. */
  function handOver() {
    const { isRemoved, failure } = control;
    if (isRemoved && failure?.place === location.hash && Date.now() - failure.at < READING_MILLIS) tell("That has failed.", failure.message, "bad");
  }
  useLayoutEffect(() => () => {
    control.isRemoved = true;
    handOver();
  }, []);

  async function attempt(action) {
    if (busy) return;
    const place = location.hash;
    control.failure = null;
    dismiss();
    setState({ busy: true });
    try {
      await action();
      setState({});
    } catch ({ message }) {
      control.failure = { message, place, at: Date.now() };
      setState({ error: message });
      handOver();
    }
  }
  const status = busy ? html`<progress aria-label="Working" />` : error && html`<span class="notice bad" role="alert">${error}</span>`;
  return { attempt, busy, status };
}

/** Tells whether an update has only just put a button under the resting pointer, or given it another meaning. */
function useSurprise() {
  const button = useRef();
  const seen = useRef({ changedAt: -Infinity }).current;
  useLayoutEffect(() => {
    const meaning = button.current.getAttribute("aria-label") ?? button.current.textContent;
    if (seen.meaning && seen.meaning !== meaning) seen.changedAt = performance.now();
    seen.meaning = meaning;
  });
  return {
    button,
    entered: (event) => void (event.pointerType === "mouse" && (seen.changedAt = performance.now())),
    isSurprise: () => seen.changedAt > aimedAt && performance.now() - seen.changedAt < REACTION_MILLIS,
  };
}

export function Action({ run, confirm: question, danger, label, children }) {
  const { attempt, busy, status } = useAttempt();
  const { button, entered, isSurprise } = useSurprise();
  function click(event) {
    if (busy || isRepeated(event)) return;
    if (isSurprise()) tell("Nothing was sent.", "The page changed just before your click. Check the button, and press it again.");
    else if (!question || confirm(question)) attempt(run);
  }
  return html`<button ref=${button} class=${danger ? "danger" : ""} aria-label=${label} aria-disabled=${busy}
    onPointerEnter=${entered} onClick=${click}>${children}</button> ${status}`;
}

/** Calls send with the values of its fields, by their names. */
export function Form({ send, button, children }) {
  const { attempt, busy, status } = useAttempt();
  function submit(event) {
    event.preventDefault();
    attempt(() => send(Object.fromEntries(new FormData(event.target))));
  }
  return html`<form onSubmit=${submit}>${children}<div class="row">
    <button aria-disabled=${busy} onClick=${(event) => void (isRepeated(event) && event.preventDefault())}>${button}</button>${status}
  </div></form>`;
}
