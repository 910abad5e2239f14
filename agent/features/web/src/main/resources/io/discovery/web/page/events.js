// The events and gaps of /v1/timeline as a list, newest first.

import { html } from './preact.js';
import { ZONE, clock, day, local, number, span, time } from './format.js';
import { useApi } from './live.js';
import { link } from './router.js';
import { Icon, Unavailable, rank, statusWord } from './widgets.js';

/**
 * @typedef {{Time: string, Kind: string, Status: string, Summary: string, Details: string[], Node: string, Service: string, Key: string, Count: number, First: string}} Entry
 * @typedef {{From: string, Until: string, Reason: string}} Gap
 * @typedef {{Since: string, Until: string, Events: Entry[], Gaps: Gap[], Next: string, Notes: string[], Hidden?: string}} Listing
 */

/** @type {Record<string, string>} */
export const KINDS = {
  instance: 'Instance', check: 'Check', machine: 'Machine', puppet: 'Puppet', turn: 'Turn',
  incident: 'Incident', operator: 'Operator', leader: 'Leader', key: 'Key',
};

/** Lines of an event that are shown without a click. */
const MAX_DETAILS = 3;

/** Events in the view of a service, machine or key. */
const RECENT = 8;

/**
 * Each request reads a server's disk, so it is not repeated at each tick.
 * @param {Record<string, string>} selection
 * @param {number} every ms
 */
export function useEvents(selection, every) {
  const given = Object.entries({ ...selection, zone: ZONE }).filter(([, value]) => value);
  return useApi(`timeline?stale&${new URLSearchParams(given)}`, { every });
}

/**
 * The first occurrence of its machine, service and key is a link.
 * @param {{event: Entry}} props
 */
function Summary({ event }) {
  const sections = new Map([[event.Service, 'services'], [event.Node, 'machines'], [event.Key, 'kv']]);
  return local(event.Summary).split(/([\s,:;"]+)/).map((word, i, all) =>
    (word && sections.has(word) && all.indexOf(word) === i ? html`<a href=${link(sections.get(word), word)}>${word}</a>` : word));
}

/** @param {Entry} event */
const repetitions = (event) => link('timeline', '', {
  kind: event.Kind, node: event.Node, key: event.Key, repeats: 'true',
  since: event.First, until: new Date(Date.parse(event.Time) + 1).toISOString(),
});

/** @param {{event: Entry}} props */
function EventRow({ event }) {
  // A newer server may have further statuses.
  const status = rank(event.Status) < 0 ? 'info' : event.Status;
  const lines = event.Details.map((text) => html`<p>${local(text)}</p>`);
  return html`
    <li class="event">
      <a class="when" href=${link('timeline', '', { around: event.Time })} title="All events around this time">
        <time datetime=${event.Time}>${clock(event.Time)}</time>
      </a>
      <${Icon} status=${status} />
      <span class="muted">${KINDS[event.Kind] ?? event.Kind}<span class="unseen">, ${statusWord(status)}:</span></span>
      <div>
        <${Summary} event=${event} />
        ${event.Count > 1 && html` <a class="tag" href=${repetitions(event)} title="List them">${number(event.Count)} times since ${time(event.First)}</a>`}
        <div class="muted small">
          ${lines.slice(0, MAX_DETAILS)}
          ${lines.length > MAX_DETAILS && html`<details><summary>${lines.length - MAX_DETAILS} more</summary>${lines.slice(MAX_DETAILS)}</details>`}
        </div>
      </div>
    </li>`;
}

/** @param {{gap: Gap}} props */
const GapRow = ({ gap }) => html`
  <li class="gap">
    <${Icon} status="unknown" />
    <span><b>No record</b> from ${span(gap.From, gap.Until)}${gap.Reason && `: ${gap.Reason}`}</span>
  </li>`;

/** @param {{listing: Listing}} props */
export function Events({ listing: { Events: events, Gaps: gaps, Next: next, Notes: notes, Hidden: hidden } }) {
  const rows = events.map((event) => ({ at: Date.parse(event.Time), row: html`<${EventRow} key="${event.Time} ${event.Summary}" event=${event} />` }));
  for (const gap of gaps) {
    const at = Date.parse(gap.Until);
    const older = rows.findIndex((each) => each.at < at);
    // A gap before the oldest event belongs to the next page, if there is one.
    if (older >= 0 || !next) rows.splice(older < 0 ? rows.length : older, 0, { at, row: html`<${GapRow} gap=${gap} />` });
  }
  return html`
    <ol class="card events">
      ${events.length === 0 && html`<li class="muted">No events in this time${hidden && ' that you may read'}. ${notes.join(' ')}</li>`}
      ${hidden && html`<li class="muted">${hidden}</li>`}
      ${rows.flatMap(({ at, row }, i) => (i > 0 && day(at) === day(rows[i - 1].at) ? [row] : [html`<li class="day">${day(at)}</li>`, row]))}
    </ol>`;
}

/** @param {{of: Record<string, string>}} props `of` selects a service, node or key */
export const TimelineLink = ({ of }) => html`<a href=${link('timeline', '', { ...of, since: '30d' })}>Open in the timeline</a>`;

/** @param {{of: Record<string, string>}} props */
export function RecentEvents({ of }) {
  const answer = useEvents({ ...of, since: '7d', limit: String(RECENT) }, 10_000);
  return html`
    <div class="line section"><h2>Latest events of the week</h2><span class="aside"><${TimelineLink} of=${of} /></span></div>
    ${answer.data ? html`<${Events} listing=${answer.data} />` : html`<${Unavailable} of=${answer} />`}`;
}
