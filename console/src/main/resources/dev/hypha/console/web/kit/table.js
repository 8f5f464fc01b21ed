// A table whose rows stay where they are while the user points at one.
import { useRef, useState } from "../vendor/hooks.js";
import { html } from "./html.js";
import { isPresent } from "./parts.js";

/** Gives each row its cells and a key, which is unique also if ids repeat. */
function linesOf(rows, id, cells) {
  const repeats = new Map();
  return rows.map((row, index) => {
    const name = String(id(row, index));
    repeats.set(name, (repeats.get(name) ?? 0) + 1);
    return { key: `${repeats.get(name)} ${name}`, cells: cells(row) };
  });
}

/**
 * Puts lines into the order in which they were shown, and new ones last. A line that is gone keeps its place if it is
 * not below the held one, unless the user has pressed one of its buttons.
 */
function inShownOrder(lines, { shown, pressed }, held) {
  const fresh = new Map(lines.map((it) => [it.key, it]));
  const known = new Set(shown.map((it) => it.key));
  const kept = shown.flatMap((it, i) => fresh.get(it.key) ?? (i <= held && it.key !== pressed ? { ...it, isGone: true } : []));
  return [...kept, ...lines.filter((it) => !known.has(it.key))];
}

/** The position of the last row that has the pointer or the keyboard's focus, or -1. */
function heldRow(table, isPointedAt) {
  const held = isPointedAt ? ":hover, :has(:focus-visible)" : ":has(:focus-visible)";
  return table?.matches(held) ? [...table.tBodies[0].rows].findLastIndex((row) => row.matches(held)) : -1;
}

/** Longer text in one cell would move the buttons of all rows sideways. */
function fixWidths(table, isFixed) {
  const heads = [...table.tHead.rows[0].cells];
  const widths = heads.map((it) => isFixed && it.getBoundingClientRect().width);
  heads.forEach((it, i) => (it.style.width = widths[i] ? `${widths[i]}px` : ""));
  table.style.tableLayout = widths[0] ? "fixed" : "";
}

/** id tells rows apart; without it they are only positions. On a phone, each row becomes a block with the names of the columns. */
export function Table({ label, columns, rows, cells, id, layout }) {
  const table = useRef();
  const state = useRef({ shown: [] }).current;
  const [, redraw] = useState();
  const lines = linesOf(rows, id ?? ((_, i) => i), cells);
  const held = id ? heldRow(table.current, state.isPointedAt) : -1;
  const shown = (state.shown = held < 0 ? lines : inShownOrder(lines, state, held));
  if (!shown.length) {
    state.isPointedAt = false;
    return null;
  }
  const differs = shown.some((it, i) => it.key !== lines[i]?.key);

  function point(isPointedAt) {
    if (isPointedAt === Boolean(state.isPointedAt)) return;
    state.isPointedAt = isPointedAt;
    fixWidths(table.current, isPointedAt && Boolean(table.current.querySelector("button")));
    if (differs) redraw({});
  }
  return html`<table ref=${table} aria-label=${label} class=${layout}
    onPointerMove=${(event) => point(event.pointerType !== "touch")} onPointerLeave=${() => point(false)}
    onFocusOut=${(event) => void (differs && !table.current?.contains(event.relatedTarget) && redraw({}))}>
    ${differs && html`<caption>Rows keep their places while the pointer or the focus is here. New ones are last, and those in italics have left the list.</caption>`}
    <thead><tr>${columns.map((it) => html`<th scope="col">${it}</th>`)}</tr></thead>
    <tbody>${shown.map((line) => html`
      <tr key=${line.key} class=${line.isGone ? "gone" : null} onClick=${(event) => void (state.pressed = event.target.closest("button") && line.key)}>
        ${line.cells.map((cell, i) => html`<td data-label=${columns[i]}>${isPresent(cell) && cell}</td>`)}
      </tr>`)}
    </tbody>
  </table>`;
}
