// Starts a call of a function.
import { html, useApi, useRef, useState, post, go, short, Empty, Form, Loaded, Notice } from "hypha";

export default function Submit() {
  return html`
    <h1>Run a function</h1>
    <section><${Loaded} from=${useApi("functions")}>${({ functions }) => html`
      <${Call} functions=${functions.filter((it) => it.parameters && it.nodes.length)} />`}
    <//></section>`;
}

const title = ({ name, parameters }) => `${short(name)}(${parameters.map((it) => it.name).join(", ")})`;
const signature = ({ name, parameters }) => `${name}(${parameters.map((it) => `${it.type} ${it.name}`).join(", ")})`;

/** The choice stays until the user changes it, also if it is the first function, which nobody had to pick. */
function Call({ functions }) {
  const first = useRef();
  const [picked, pick] = useState();
  const chosen = picked ?? (first.current ??= functions[0]);
  if (!chosen) {
    return html`<${Empty} title="The console has none of the nodes' functions">
      Start it with their jars: <code>hypha console --class-path JARS</code>.
    <//>`;
  }
  const isOffered = functions.some((it) => it.id === chosen.id);
  const options = isOffered ? functions : [chosen, ...functions];
  const alike = Map.groupBy(options, title);
  async function send(fields) {
    if (!isOffered) throw new Error(`${short(chosen.name)} was not called.`);
    const values = chosen.parameters.map((it) => json(it, fields[it.name]));
    go(`tasks/${(await post("tasks", `{"function": "${chosen.id}", "arguments": [${values}]}`)).id}`);
  }
  return html`<${Form} button="Run" send=${send}>
    <label>Function <select value=${chosen.id} onChange=${(event) => pick(options.find((it) => it.id === event.target.value))}>
      ${options.map((it) => html`<option key=${it.id} value=${it.id}>${alike.get(title(it)).length > 1 ? signature(it) : title(it)}</option>`)}
    </select></label>
    <${Notice}>${!isOffered && `No worker that answers has ${short(chosen.name)} now. Wait for one, or choose another function.`}<//>
    ${chosen.parameters.map((it) => html`
      <label key=${chosen.id + it.name}>${it.name} (${it.type}) <input name=${it.name} required=${it.type !== "String"} /></label>`)}
    <p class="muted">Type texts and numbers as they are, and lists and records as JSON.</p>
  <//>`;
}

/** Passes valid JSON on as it was typed, because parsing would round long numbers. Anything else is a text. */
function json({ type }, typed) {
  try {
    JSON.parse(typed);
    return type === "String" ? JSON.stringify(typed) : typed;
  } catch {
    return JSON.stringify(typed);
  }
}
