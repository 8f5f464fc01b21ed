// Numbers over time, drawn by uPlot.
import { useEffect, useRef } from "../vendor/hooks.js";
import { clock } from "./format.js";
import { html } from "./html.js";
import { dayOf, timeText } from "./time.js";

const HEIGHT = 160;
const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 2 });
const seconds = (instant) => Date.parse(instant) / 1000;

/**
 * points: objects with an instant "at"; series: { key, label, color, stepped, thin }; marks: { at, label, color };
 * spans of time to shade: { from, to, color }; band: the keys of an upper and a lower series, between which it is shaded;
 * top: the least upper end of the axis.
 * Colours are names of the style sheet: accent, good, warn, bad, muted.
 */
export function Plot({ title, points, series, marks = [], spans = [], band, top = 1, format = COMPACT.format }) {
  const box = useRef();
  const state = useRef({}).current;
  Object.assign(state, { marks, spans, band, top });
  useEffect(() => {
    const element = box.current;
    state.plot = new uPlot(options(element, series, format, state), [[], ...series.map(() => [])], element);
    const sizes = new ResizeObserver(() => requestAnimationFrame(() => state.plot.setSize({ width: element.clientWidth, height: HEIGHT })));
    sizes.observe(element);
    return () => {
      sizes.disconnect();
      state.plot.destroy();
    };
  }, []);
  useEffect(() => {
    state.plot.setData([points.map((it) => seconds(it.at)), ...series.map(({ key }) => points.map((it) => it[key]?.valueOf() ?? null))]);
  }, [points]);
  return html`<section><h2>${title}</h2><div class="plot" ref=${box} /></section>`;
}

/** A canvas needs the colour that the current theme gives a name. */
function color(element, name) {
  element.style.outlineColor = `var(--${name})`;
  return getComputedStyle(element).outlineColor;
}

function options(element, series, format, state) {
  const axis = { stroke: () => color(element, "muted"), grid: { stroke: () => color(element, "line"), width: 1 }, ticks: { show: false } };
  const tick = (value) => `${clock(value * 1000)}\n${dayOf(new Date(value * 1000))}`.trim();
  const pointedOrLatest = (text) => (plot, value, index, pointed) => {
    const shown = pointed == null ? plot.data[index]?.at(-1) : value;
    return shown == null ? "–" : text(shown);
  };
  return {
    width: element.clientWidth,
    height: HEIGHT,
    cursor: { y: false, drag: { x: false } },
    scales: {
      x: { range: (_, min, max) => (max == null ? [null, null] : [Math.min(min, max - 10), max]) },
      y: { range: (_, min, max) => [0, Math.max(state.top, max * 1.1) || 1] },
    },
    axes: [
      { ...axis, size: (_, ticks) => (ticks?.some((it) => it.includes("\n")) ? 44 : 28), space: 80, values: (_, all) => all.map(tick) },
      { ...axis, size: 58, values: (_, all) => all.map(format) },
    ],
    series: [
      { label: "at", value: pointedOrLatest((value) => timeText(value * 1000)) },
      ...series.map((it) => ({
        label: it.label,
        width: it.thin ? 1 : 2,
        stroke: () => color(element, it.color ?? "accent"),
        points: { show: false },
        value: pointedOrLatest(format),
        ...(it.stepped && { paths: uPlot.paths.stepped({ align: 1 }) }),
      })),
    ],
    bands: state.band ? [bandOf(element, series, state.band)] : [],
    hooks: { draw: [(plot) => drawSpans(plot, element, state.spans), (plot) => drawMarks(plot, element, state.marks)] },
  };
}

const faint = (element, name) => `color-mix(in srgb, ${color(element, name)} 16%, transparent)`;

function bandOf(element, series, keys) {
  const places = keys.map((key) => series.findIndex((it) => it.key === key));
  return { series: places.map((it) => it + 1), fill: () => faint(element, series[places[0]].color) };
}

function drawSpans(plot, element, spans) {
  const { ctx, bbox } = plot;
  const x = (at) => Math.min(Math.max(plot.valToPos(seconds(at), "x", true), bbox.left), bbox.left + bbox.width);
  ctx.save();
  for (const span of spans) {
    ctx.fillStyle = faint(element, span.color);
    ctx.fillRect(x(span.from), bbox.top, Math.max(2, x(span.to) - x(span.from)), bbox.height);
  }
  ctx.restore();
}

function drawMarks(plot, element, marks) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.textAlign = "right";
  marks.forEach((mark, i) => {
    const x = plot.valToPos(seconds(mark.at), "x", true);
    if (x < bbox.left) return;
    ctx.fillStyle = color(element, mark.color);
    ctx.fillRect(x, bbox.top, 1.5 * devicePixelRatio, bbox.height);
    ctx.fillText(mark.label, x - 4 * devicePixelRatio, bbox.top + (6 + 14 * (i % 2)) * devicePixelRatio);
  });
  ctx.restore();
}
