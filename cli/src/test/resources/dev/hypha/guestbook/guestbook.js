import { html, useApi, post, Action, Loaded } from "hypha";

export default function Guestbook() {
  const book = useApi("guestbook");
  return html`
    <${Loaded} from=${book}>${({ title, names }) => html`
      <h1>${title}</h1>
      <ul>${names.map((name) => html`<li>${name}</li>`)}</ul>
      <${Action} danger run=${() => post("guestbook/clear")}>Clear<//>`}
    <//>`;
}
