// What has happened, selected by service, machine, key and time. The agent reads the times, as for the command.

import { html, useLayoutEffect, useRef } from '../preact.js';
import { Events, KINDS, useEvents } from '../events.js';
import { ZONE, span } from '../format.js';
import { link, setQuery } from '../router.js';
import { Choice, Pending, Title } from '../widgets.js';

/** Parameter, label and placeholder. */
const FIELDS = [
  ['service', 'Service', 'all'],
  ['node', 'Machine', 'all'],
  ['key', 'Key or prefix', 'all'],
  ['since', 'Since', '24h'],
  ['until', 'Until', 'now'],
  ['around', 'Or around', ''],
  ['by', 'Done by', 'anyone'],
];

/** @param {{query: Record<string, string>}} props */
function Selection({ query }) {
  const form = useRef();
  // Only a change of the URL sets the fields, so that a tick does not undo what is being typed.
  useLayoutEffect(() => {
    for (const [name] of FIELDS) form.current.elements[name].value = query[name] ?? '';
  }, FIELDS.map(([name]) => query[name]));
  /** @param {{target: HTMLInputElement}} event */
  function typed({ target }) {
    const excluded = { around: ['since', 'until'], since: ['around'], until: ['around'] }[target.name] ?? [];
    for (const name of excluded) form.current.elements[name].value = '';
  }
  /** @param {Event} event */
  function submitted(event) {
    event.preventDefault();
    const given = FIELDS.map(([name]) => [name, form.current.elements[name].value.trim()]);
    location.hash = link('timeline', '', { ...Object.fromEntries(given), kind: query.kind });
  }
  return html`
    <form ref=${form} class="card selection" onSubmit=${submitted} onInput=${typed}>
      ${FIELDS.map(([name, label, placeholder]) => html`
        <label>${label} <input name=${name} placeholder=${placeholder} autocapitalize="off" spellcheck=${false} /></label>`)}
      <button class="primary">Show</button>
      <p class="muted small">Write a time as 2h, 7d, 03:00, yesterday 03:00 or 2027-01-31. The time zone is ${ZONE}.</p>
    </form>`;
}

/** @param {{query: Record<string, string>}} props */
export function Timeline({ query }) {
  const selection = { ...Object.fromEntries(FIELDS.map(([name]) => [name, query[name]])), kind: query.kind, repeats: query.repeats };
  const answer = useEvents({ ...selection, cursor: query.cursor }, 5000);
  const listing = answer.data;
  const toTop = () => document.querySelector('h1')?.focus();
  return html`
    <div class="line title"><${Title}>Timeline<//></div>
    <${Selection} query=${query} />
    <div class="line tools">
      <${Choice} label="Kind of event" options=${{ '': 'All', ...KINDS }} value=${query.kind}
        onChoose=${(/** @type {string} */ kind) => setQuery({ kind, cursor: '' })} />
      ${listing && html`<span class="since muted">${span(listing.Since, listing.Until)}</span>`}
    </div>
    <div role="status">${!listing && html`<${Pending} of=${answer} />`}</div>
    ${listing && html`<${Events} listing=${listing} />`}
    <p class="more">
      ${query.cursor && html`<a href=${link('timeline', '', selection)} onClick=${toTop}>Newest events</a>`}
      ${listing?.Next && html`<a href=${link('timeline', '', { ...selection, cursor: listing.Next })} onClick=${toTop}>Older events</a>`}
    </p>`;
}
