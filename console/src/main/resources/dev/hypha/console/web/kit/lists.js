// Ways to the rows that a long list leaves out.
import { useState } from "../vendor/hooks.js";
import { count } from "./format.js";
import { html } from "./html.js";

/** The most that a route returns. */
const LIMIT_MAX = 10_000;

/** Returns the limit of a list, and the function that raises it, which is null once it is the highest. */
export function useLimit(first = 100) {
  const [limit, setLimit] = useState(first);
  return [limit, limit < LIMIT_MAX ? () => setLimit(Math.min(LIMIT_MAX, 4 * limit)) : null];
}

/** Says how many rows a list leaves out, if any, and offers them. Without a total, it says that there may be more. */
export function More({ label, shown, total, raise }) {
  if (total <= shown) return null;
  return html`<p class="muted row">
    ${total === undefined ? "There may be more." : `and ${count(total - shown)} more`}
    ${raise && html`<button aria-label="Show more ${label}" onClick=${raise}>Show more</button>`}
  </p>`;
}

/** Shows the first of all rows by the function that is its child, and more of them on request. */
export function FirstOf({ label, rows, first, children: show }) {
  const [limit, raise] = useLimit(first);
  return html`${show(rows.slice(0, limit))}<${More} label=${label} shown=${limit} total=${rows.length} raise=${raise} />`;
}

/** A field that filters a list while the user types. */
export function Search({ label, value, set }) {
  return html`<input class="search" type="search" aria-label=${label} placeholder=${label} value=${value} onInput=${(event) => set(event.target.value)} />`;
}
