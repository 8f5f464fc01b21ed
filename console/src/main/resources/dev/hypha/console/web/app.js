// The frame around all screens: signing in, navigation, keys and colours.
import { render } from "preact";
import { html, useApi, useEffect, useErrorBoundary, useState, go, duration, Empty, Form, Loaded, Notice } from "hypha";
import { live, token, useLateness } from "./kit/api.js";
import { OrderNotice } from "./kit/orders.js";
import Now from "./screens/now.js";
import Tasks from "./screens/tasks.js";
import Nodes from "./screens/nodes.js";

const FIRST = [
  { name: "", title: "Now", View: Now },
  { name: "tasks", title: "Tasks", group: "work", View: Tasks },
  { name: "nodes", title: "Nodes", group: "cluster", View: Nodes },
];
const GROUPS = { work: "Work", cluster: "Cluster", data: "Data" };
const THEME = "hypha-theme";

/** Whether the address that a command has printed was opened, and no screen has been chosen for it yet. */
let isArriving = false;

/** Reads the address. A token in it is stored and removed, so that copied links do not contain it. */
function address() {
  if (location.hash.startsWith("#token=")) {
    token.set(location.hash.slice("#token=".length));
    history.replaceState(null, "", "#/");
    isArriving = true;
  }
  const [place, query = ""] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/s);
  const [name = "", ...path] = place.split("/").filter(Boolean);
  return { place, name, path, query: Object.fromEntries(new URLSearchParams(query)) };
}

function App() {
  const [at, setAt] = useState(address);
  useEffect(() => {
    addEventListener("hashchange", () => setAt(address()));
    setAt(address());
  }, []);
  const session = useApi("session");
  if (session.error?.code === "HYP-API-002") return html`<${SignIn} refusal=${token.get() && session.error.message} />`;
  if (!session.data) return html`<main><h1>Hypha</h1><${Loaded} from=${session} /></main>`;
  if (isArriving) {
    isArriving = false;
    if (at.place === "" && session.data.pages.some((it) => it.name === "batches")) location.replace("#/batches"); // only hypha run has it
  }
  return html`<${Frame} session=${session.data} at=${at} />`;
}

function SignIn({ refusal }) {
  return html`<main class="narrow">
    <h1>Sign in to Hypha</h1>
    <${Notice}>${refusal}<//>
    <section>
      <p>Open the whole address that <code>hypha dev</code> or <code>hypha console</code> printed, or enter your token.</p>
      <${Form} button="Sign in" send=${(fields) => token.set(fields.token)}>
        <label>Token <input name="token" type="password" required /></label>
      <//>
    </section>
  </main>`;
}

function Frame({ session, at }) {
  const pages = [...FIRST, ...session.pages];
  const page = pages.find((it) => it.name === at.name);
  const [paused, setPaused] = useState(false);
  useEffect(() => live.pause(paused), [paused]);
  useEffect(() => {
    document.title = `${page?.title ?? "Not found"} · ${session.cluster} · Hypha`;
    document.querySelector("main").focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [at.place]);
  useEffect(() => {
    const listener = (event) => shortcut(event, pages);
    addEventListener("keydown", listener);
    return () => removeEventListener("keydown", listener);
  }, [pages.length]);
  return html`
    <header>
      <span class="brand"><img src="icon.svg" alt="" width="24" height="24" /> Hypha <span class="muted">${session.cluster}</span></span>
      <${Navigation} key=${at.place} pages=${pages} current=${page} />
      <span class="tools">
        <button onClick=${() => setPaused(!paused)}>${paused ? "Resume updates" : "Freeze"}</button>
        <button onClick=${switchTheme}>Light / dark</button>
        <span class="muted" title=${session.user}>${session.user.split("/").pop()}</span>
        ${token.get() && html`<button onClick=${() => token.set("")}>Sign out</button>`}
      </span>
    </header>
    <main tabindex="-1">
      <${Screen} key=${at.place} page=${page} at=${at} session=${session} />
      <div class="floating"><${OrderNotice} /><${Lateness} paused=${paused} /></div>
    </main>`;
}

function Lateness({ paused }) {
  const seconds = useLateness();
  return seconds > 0 && html`<p class="notice ${paused ? "plain" : "warn"}">
    <b>Last updated ${seconds < 10 ? `${seconds} s` : duration(seconds)} ago.</b> <span role="status">${paused ? "The page is frozen." : "An answer of the console is late."}</span>
  </p>`;
}

/** The links to all screens, in groups. In a narrow window they are behind a button. */
function Navigation({ pages, current }) {
  const [open, setOpen] = useState(false);
  const links = (group) => pages.map((it, i) => it.group === group && html`
    <a href="#/${it.name}" aria-current=${it === current ? "page" : null} title=${i < 9 ? `Key ${i + 1}` : null}
      onClick=${() => setOpen(false)}>${it.title}</a>`);
  const groups = Object.keys(GROUPS).filter((group) => pages.some((it) => it.group === group));
  return html`
    <button class="menu" aria-expanded=${open} aria-controls="screens" onClick=${() => setOpen(!open)}>Menu</button>
    <nav id="screens" aria-label="Screens">
      <div class="group"><div>${links(undefined)}</div></div>
      ${groups.map((group) => html`
        <div class="group" role="group" aria-labelledby="group-${group}">
          <span id="group-${group}">${GROUPS[group]}</span>
          <div>${links(group)}</div>
        </div>`)}
    </nav>`;
}

/** Shows a screen, after loading its script if it belongs to a library. */
function Screen({ page, at, session }) {
  const [crash, retry] = useErrorBoundary((thrown) => reportError(thrown)); // reportError refuses to be called as a method
  useEffect(() => void (crash && retry()), [at]);
  const [{ default: View, error }, setModule] = useState({ default: page?.View });
  useEffect(() => {
    if (page && !View) import(`./pages/${page.name}.js`).then(setModule, (error) => setModule({ error }));
  }, []);
  if (!page) return html`<h1>Not found</h1><${Empty} title="There is no such screen">Begin at <a href="#/">Now</a>.<//>`;
  if (error) return html`<${Notice} tone="bad">This screen failed (${String(error)}). Reload the page.<//>`;
  if (crash) return html`<${Notice} tone="bad">This screen failed (${String(crash)}).<//><button onClick=${retry}>Try again</button>`;
  // After a crash, what was half drawn leaves with this element.
  return View && html`<div><${View} path=${at.path} query=${at.query} session=${session} /></div>`;
}

function shortcut(event, pages) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches("input, textarea, select")) return;
  const search = document.querySelector("input[type=search]");
  if (event.key === "/" && search) {
    event.preventDefault();
    search.focus();
  } else if (pages[event.key - 1]) {
    go(pages[event.key - 1].name);
  }
}

function switchTheme() {
  const now = localStorage.getItem(THEME) ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
  localStorage.setItem(THEME, now === "dark" ? "light" : "dark");
  applyTheme();
  live.refresh(); // plots take their colours when they are drawn
}

function applyTheme() {
  document.documentElement.style.colorScheme = localStorage.getItem(THEME) ?? "";
}

applyTheme();
render(html`<${App} />`, document.getElementById("app"));
