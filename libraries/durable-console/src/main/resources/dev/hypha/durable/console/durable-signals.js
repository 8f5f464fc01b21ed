// The forms that send signals and messages to a call.
import { html, useState, order, Form, Notice } from "hypha";

const newKey = () => `console-${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`;

/** The type that a call has said it needs, when it could not read a signal. */
function typeOf(name, { status, failure }) {
  const text = `${status.reason} ${failure?.message} ${failure?.stackTrace}`;
  return text.split(`the signal '${name}' is no `)[1]?.match(/^[\w.$[;]*[\w;]/)?.[0];
}

export function Signals({ call }) {
  const { status: { id, state }, waits, awaited } = call;
  const [sent, setSent] = useState();
  // A message keeps its key until it is answered, so that it counts once if it has to be sent again.
  const [messageKey, setMessageKey] = useState(newKey);
  if (state === "succeeded" || state === "cancelled") return null;

  async function send({ kind, name, key, json }) {
    setSent(null);
    const { changed } = kind === "signal"
      ? await order("durable/signal", { id, name, json },
          `The value ${json} was dropped: the signal '${name}' already has another value, or its wait or the call has ended.`)
      : await order("durable/send", { id, topic: name, key: key || messageKey, json },
          `The value ${json} was dropped: its key already has another value, or the call takes no more messages.`);
    setMessageKey(newKey());
    setSent(changed && { text: `The ${kind} '${name}' is stored.`, state });
  }

  const named = (kind) => awaited.filter((it) => it.kind === kind).map((it) => it.name);
  const signals = new Set([...waits.filter((it) => it.signal && !it.received && !it.over).map((it) => it.name), ...named("signal")]);
  const events = [...[...signals].map((name) => ({ kind: "signal", name })), ...named("message").map((name) => ({ kind: "message", name }))];
  return html`<section>
    <h2>Send a signal or a message</h2>
    <div class="columns">${events.map((event) => {
      const type = event.kind === "signal" && typeOf(event.name, call);
      return html`<div key=${`${event.kind} ${event.name}`} class="total"><${Form} button="Send" send=${({ json }) => send({ ...event, json })}>
        <label>Value of ${event.kind === "message" && "a message of "}${event.name}, in JSON${type && html`, for a <b>${type}</b>`} <input name="json" required /></label>
      <//></div>`;
    })}</div>
    ${sent && sent.state === state && html`<${Notice} tone="good">${sent.text}${state === "failed" && " The call reads it when you run it again."}<//>`}
    <details>
      <summary>By name</summary>
      <${Form} button="Send by name" send=${send}>
        <div class="fields">
          <label>Kind <select name="kind"><option>signal</option><option>message</option></select></label>
          <label>Name or topic <input name="name" required /></label>
          <label>Key of a message (optional) <input name="key" /></label>
          <label>Its JSON <input name="json" required /></label>
        </div>
      <//>
    </details>
  </section>`;
}
