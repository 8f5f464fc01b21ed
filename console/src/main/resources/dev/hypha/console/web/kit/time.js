// An instant, in the zone of the browser.
import { html } from "./html.js";

const format = (options) => new Intl.DateTimeFormat("en", { hourCycle: "h23", ...options });
const CLOCK = format({ hour: "2-digit", minute: "2-digit", second: "2-digit", timeZoneName: "short" });
const DAY = format({ month: "short", day: "numeric" });
const DAY_AND_YEAR = format({ dateStyle: "medium" });
const ZONE = CLOCK.resolvedOptions().timeZone;

/** The day of a time, as far as it differs from today. */
export function dayOf(time) {
  const now = new Date();
  if (time.toDateString() === now.toDateString()) return "";
  return (time.getFullYear() === now.getFullYear() ? DAY : DAY_AND_YEAR).format(time);
}

/** The text of Time, for places that take no element. */
export function timeText(instant) {
  const time = new Date(instant);
  return isNaN(time) ? String(instant) : [dayOf(time), CLOCK.format(time)].filter(Boolean).join(", ");
}

/** Shows an instant with its zone, and with its day unless that is today. Its hint has all of it, also in UTC. */
export function Time({ of: instant }) {
  if (instant == null || instant === "") return null;
  const time = new Date(instant);
  if (isNaN(time)) return String(instant); // Java's instants reach further than JavaScript's
  const day = dayOf(time);
  const hint = `${DAY_AND_YEAR.format(time)}, ${CLOCK.format(time)} (${ZONE})\n${time.toISOString()}`;
  return html`<time datetime=${time.toISOString()} title=${hint}>${day && html`<span>${day},</span> `}<span>${CLOCK.format(time)}</span></time>`;
}
