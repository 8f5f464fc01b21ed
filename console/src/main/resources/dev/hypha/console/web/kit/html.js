import { h } from "preact";
import htm from "../vendor/htm.js";
import { Exact } from "./numbers.js";

/** Preact would leave out a child that is an object. */
const shown = (child) => (child instanceof Exact ? String(child) : Array.isArray(child) ? child.map(shown) : child);

function element(type, properties, ...children) {
  return h(type, properties, ...children.map(shown));
}

/** Markup as a template literal. Inserted values are always text, never markup. */
export const html = htm.bind(element);

/** Appends the parameters that have a value to a path. */
export function withQuery(path, query = {}) {
  const text = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  return text ? `${path}?${text}` : path;
}

/** Opens a screen, such as "tasks/9f3a-1". */
export function go(place) {
  location.hash = `#/${place}`;
}
