// What the screens of durable calls share.
import { html, withQuery, short, Badge, Table, Time } from "hypha";

export const STATES = ["delayed", "queued", "running", "waiting", "succeeded", "failed", "cancelled"];
export const TONES = { succeeded: "good", running: "good", failed: "bad", blocked: "bad", queued: "warn", received: "good", unread: "warn", refused: "warn", paused: "warn" };

export const hasEnded = (state) => ["succeeded", "failed", "cancelled"].includes(state);
export const listOf = (query) => `#/${withQuery("durable", query)}`;

/** An id, in quotes if it has whitespace that a page would hide. */
export const shown = (id) => (/^\s|\s$|\s\s/.test(id) ? `“${id.replace(/\s/g, "\u00a0")}”` : id);

export const State = ({ of }) => html`<${Badge} state=${of} tone=${TONES[of] ?? "plain"} />`;
export const Link = ({ id, children }) => html`<a href=${listOf({ id })}>${children ?? shown(id)}</a>`;

/** The reasons that name another call: what precedes its id, the id, and what follows. Ids may contain quotes. */
const REASONS_WITH_ID = [
  /^(it waits for ')(.+)('(?: until \S+)?)$/,
  /^(the key '.+' is held by ')(.+)('(?:, which has failed; retry or cancel that call| until its compensations have run)?)$/,
  /^(.*Its compensations have not ended: see ')(.+)('(?:, which has failed)?)$/,
];
const INSTANT = /(?<=(?:until|due at) )(\d{4}-\d\d-\d\dT[\d:.]+Z)/;

const withTimes = (text) => text.split(INSTANT).map((part, i) => (i % 2 ? html`<${Time} of=${part} />` : part));

/** Why a call waits, with a link to the call that it waits for. */
export function Reason({ of: text }) {
  const [, before, id, after] = REASONS_WITH_ID.map((it) => text.match(it)).find(Boolean) ?? [];
  return id ? html`${before}<${Link} id=${id} />${withTimes(after)}` : withTimes(text);
}

export const stateOf = (call) => (call.reason.startsWith("it is blocked: ") ? "blocked" : call.state);

export const Status = ({ of: call }) => html`
  <${State} of=${stateOf(call)} /><div><${Reason} of=${call.reason} /></div>`;

export function CallTable({ calls, owners }) {
  const hasOwners = Object.keys(owners).length > 0;
  return html`<${Table} label="Calls" rows=${calls} id=${(call) => call.id} columns=${["Call", "Function", "Submitted", "Ended", ...(hasOwners ? ["Owner"] : []), "State"]}
    cells=${(call) => [
      html`<${Link} id=${call.id} />`,
      html`<span title=${call.function}>${short(call.function)}</span>`,
      html`<${Time} of=${call.submitted} />`,
      call.ended && html`<${Time} of=${call.ended} />`,
      ...(hasOwners ? [Object.hasOwn(owners, call.id) && owners[call.id]] : []),
      html`<${Status} of=${call} />`,
    ]} />`;
}

/** The instant of a field of the type datetime-local. */
export const instantOf = (local) => (local ? new Date(local).toISOString() : undefined);

export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
