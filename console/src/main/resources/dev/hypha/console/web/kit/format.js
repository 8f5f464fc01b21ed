import { Exact } from "./numbers.js";

const NUMBER = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });
const CLOCK = new Intl.DateTimeFormat("en", { timeStyle: "medium", hourCycle: "h23" });
const DATE = new Intl.DateTimeFormat("en", { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" });

export const count = (number) => NUMBER.format(number instanceof Exact ? String(number) : number);

/** These two name no zone, and clock no day. Time and timeText do. */
export const clock = (instant) => CLOCK.format(new Date(instant));
export const date = (instant) => DATE.format(new Date(instant));

export function bytes(number) {
  if (number > 0 && number < 2 ** 20) return `${Math.ceil(number / 2 ** 10)} KB`;
  return number < 2 ** 30 ? `${Math.round(number / 2 ** 20)} MB` : `${count(number / 2 ** 30)} GB`;
}

/** The name of a function without its package. */
export const short = (name) => name.replace(/^([a-z]\w*\.)+(?=[A-Z])/, "");

export function duration(seconds) {
  if (seconds < 1) return `${Math.max(0, Math.round(seconds * 1000))} ms`; // the clocks of two machines differ
  if (seconds < 10) return `${seconds.toFixed(1)} s`;
  if (seconds < 120) return `${Math.floor(seconds)} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} days`;
}
