import { html, useEffect, useRef, withQuery } from "hypha";

const TYPING_MILLIS = 200;

/** Keeps the filters in the address, so that it can be shared. */
export function Filters({ place, query, defaults, children }) {
  const form = useRef();
  const timer = useRef();
  useEffect(() => {
    for (const field of form.current.elements) {
      if (field !== document.activeElement) field.value = query[field.name] ?? defaults[field.name] ?? "";
    }
  }, [query]);
  useEffect(() => () => clearTimeout(timer.current), []);
  function changed() {
    clearTimeout(timer.current);
    timer.current = setTimeout(() => location.replace(withQuery(place, Object.fromEntries(new FormData(form.current)))), TYPING_MILLIS);
  }
  return html`<form class="filters" role="search" ref=${form} onInput=${changed}>${children}</form>`;
}
