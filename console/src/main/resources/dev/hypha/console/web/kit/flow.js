// A small directed graph without cycles, drawn from left to right.
import { html } from "./html.js";

const WIDTH = 156;
const HEIGHT = 82;
const GAP = 36;
const LETTERS_MAX = 21;

const left = (column) => column * (WIDTH + GAP);
const top = (row) => row * (HEIGHT + GAP / 2);
const cut = (text) => (text.length > LETTERS_MAX ? `${text.slice(0, LETTERS_MAX - 1)}…` : text);

/** Gives each box a cell of a grid, and each arrow a row that is free in the columns that it passes. */
function layout(boxes) {
  const cells = [];
  function freeRow(row, first, last) {
    while (cells.some((it) => it.row === row && it.column >= first && it.column <= last)) row++;
    return row;
  }
  for (const { inputs } of boxes) {
    const column = Math.max(-1, ...inputs.map((i) => cells[i].column)) + 1;
    cells.push({ column, row: freeRow(cells[inputs[0]]?.row ?? 0, column, column) });
  }
  const arrows = cells.flatMap((to, index) => boxes[index].inputs.map((i) => cells[i])
    .map((from) => ({ from, to, row: freeRow(from.row, from.column + 1, to.column - 1) })));
  return { cells, arrows };
}

function path({ from, to, row }) {
  const bend = (down) => `c${GAP / 2},0 ${GAP / 4},${down} ${GAP - 6},${down} h6`;
  const passing = to.column > from.column + 1 ? `${bend(top(row - from.row))} H${left(to.column) - GAP}` : "";
  return `M${left(from.column) + WIDTH},${top(from.row) + HEIGHT / 2} ${passing} ${bend(top(to.row - row))} m-6,-4 l6,4 l-6,4`;
}

/**
 * boxes: { title, lines, hint, tone, load, inputs }, with up to three lines, a load from 0 to 1, and the positions of
 * earlier boxes as inputs. A wide graph shrinks a little, and then scrolls.
 */
export function Flow({ label, boxes }) {
  const { cells, arrows } = layout(boxes);
  const width = left(Math.max(0, ...cells.map((it) => it.column))) + WIDTH + 2;
  const height = top(Math.max(0, ...[...cells, ...arrows].map((it) => it.row))) + HEIGHT + 2;
  return html`<div class="flow" role="img" aria-label=${label} tabindex="0">
    <svg viewBox="-1 -1 ${width} ${height}" style=${{ maxWidth: `${width}px`, minWidth: `${0.8 * width}px` }}>
      ${arrows.map((it) => html`<path d=${path(it)} />`)}
      ${boxes.map((box, i) => html`<g class=${box.tone} transform="translate(${left(cells[i].column)} ${top(cells[i].row)})">
        <title>${box.hint}</title>
        <rect width=${WIDTH} height=${HEIGHT} rx="8" />
        <line x1="8" x2=${8 + (WIDTH - 16) * box.load} y1=${HEIGHT - 2} y2=${HEIGHT - 2} />
        ${[box.title, ...box.lines].filter(Boolean).map((text, n) => html`<text x="8" y=${19 + 17 * n}>${cut(text)}</text>`)}
      </g>`)}
    </svg>
  </div>`;
}
