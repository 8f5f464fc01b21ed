// Requests to the REST API. Addresses are relative, so the console works below any path.
import { useLayoutEffect, useState } from "../vendor/hooks.js";
import { withQuery } from "./html.js";
import { parseExactly } from "./numbers.js";

const PERIOD_MILLIS = 1000;
const LATE_MILLIS = 5000;
const PATIENCE_MILLIS = 30_000;
const TOKEN = `hypha-token ${location.pathname}`;

/** Each has load(), the time at which its data came, and the time since which it has asked in vain. */
const loaders = new Set();
const tickers = new Set();
let paused = false;
let isFinal = false;

export const live = {
  refresh: () => loaders.forEach((it) => it.load({ afterChange: true })),
  pause: (now) => void (paused = now),
};

function tick() {
  if (document.hidden) return;
  if (!paused) loaders.forEach((it) => it.load());
  tickers.forEach((ticker) => ticker());
}

setInterval(tick, PERIOD_MILLIS);
document.addEventListener("visibilitychange", tick);

export const token = {
  get: () => localStorage.getItem(TOKEN) ?? "",
  set(text) {
    localStorage.setItem(TOKEN, text.replace(/[^!-~]/g, "")); // other characters cannot be sent in a header
    live.refresh();
  },
};

async function request(path, options) {
  const headers = token.get() ? { Authorization: `Bearer ${token.get()}` } : {};
  const response = await fetch(`api/v1/${path}`, { ...options, headers }).catch(() => null);
  const body = await response?.text().then(parseExactly).catch(() => null);
  if (!body || !(response.ok || body.message)) {
    const doubt = options.method === "POST" ? " It may have carried out the request all the same." : "";
    throw new Error(`The console does not answer${response ? ` (status ${response.status})` : ""}.${doubt}`);
  }
  if (!response.ok) throw Object.assign(new Error(body.message), { code: body.code });
  return body;
}

/** Sends a text as it is, and anything else as JSON. Then all data on the screen is loaded again. */
export function post(path, body) {
  return request(path, { method: "POST", body: typeof body === "string" ? body : JSON.stringify(body) }).finally(live.refresh);
}

/**
 * Loads a route each second, and returns { data, error, updated }. After an error, data is the last good answer, which
 * came at the time updated. It also stays while the same list is loaded with another limit.
 */
export function useApi(path, query) {
  const url = withQuery(path, query);
  const subject = withQuery(path, { ...query, limit: null });
  const [state, setState] = useState({});
  useLayoutEffect(() => {
    const loader = { load, updated: state.subject === subject ? state.updated : undefined };
    let running = null;
    let isOutdated = false;
    async function load({ afterChange = false } = {}) {
      isOutdated ||= afterChange; // the answer that is under way may be from before the change
      if (running) return;
      isOutdated = false;
      running = new AbortController();
      loader.askingSince ??= Date.now();
      const limit = setTimeout(() => running.abort(), PATIENCE_MILLIS);
      const next = await request(url, { signal: running.signal }).then((data) => ({ data, updated: Date.now() }), (error) => ({ error }));
      clearTimeout(limit);
      running = null;
      if (!loaders.has(loader)) return;
      if (next.data || next.error.code) loader.askingSince = undefined;
      loader.updated = next.updated ?? loader.updated;
      setState((last) => ({ ...(last.subject === subject && last), subject, error: undefined, ...next }));
      if (isOutdated) load();
    }
    loaders.add(loader);
    load();
    return () => {
      loaders.delete(loader);
      running?.abort();
    };
  }, [url]);
  return state.subject === subject ? state : {};
}

/** Lets a screen say that no further data will come, so that its data are not called late. */
export function useFinalData(now) {
  useLayoutEffect(() => {
    isFinal = Boolean(now);
    return () => void (isFinal = false);
  }, [now]);
}

/** The age in seconds of the oldest data on the screen that is late or frozen, or 0 if all is fresh. */
export function useLateness() {
  const [seconds, setSeconds] = useState(0);
  useLayoutEffect(() => {
    function measure() {
      const now = Date.now();
      const late = [...loaders].filter((it) => !isFinal && now - (paused ? it.updated : it.askingSince) > LATE_MILLIS && it.updated);
      setSeconds(Math.max(0, ...late.map((it) => Math.floor((now - it.updated) / 1000))));
    }
    tickers.add(measure);
    return () => tickers.delete(measure);
  }, []);
  return seconds;
}
