// Components that several views use. All text is a child or an attribute, never markup.

import { html, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { now } from './api.js';
import { count, duration, number, time } from './format.js';
import { link, setQuery } from './router.js';

/** Worst first. Each status has its own shape and word, so that none depends on colour. */
const STATUSES = {
  critical: { word: 'Critical', shape: 'M3 0h10l3 3v10l-3 3H3l-3-3V3z', mark: 'm5 5 6 6m0-6-6 6' },
  degraded: { word: 'Degraded', shape: 'M8 0l8 8-8 8-8-8z', mark: 'M8 4v5m0 1.2V12' },
  warning: { word: 'Warning', shape: 'M8 0l8 15H0z', mark: 'M8 5.5V10m0 1.2V13' },
  unknown: { word: 'Unknown', shape: 'M8 0l7 4v8l-7 4-7-4V4z', mark: 'M5.8 6.2a2.2 2 0 1 1 2.2 2v1.3m0 1V12.3' },
  maintenance: { word: 'Maintenance', shape: 'M1 1h14v14H1z', mark: 'M6 5v6m4-6v6' },
  passing: { word: 'Healthy', shape: 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0', mark: 'M4.5 8.2 7 10.7l4.5-5' },
  // Not health: the progress of a rollout, Puppet's state, and events.
  disabled: { word: 'Disabled', shape: 'M0 5h16v6H0z' },
  active: { word: 'In progress', shape: 'M2 0l14 8-14 8z' },
  idle: { word: 'Not begun', shape: 'M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1m0 2a5 5 0 1 1 0 10A5 5 0 0 1 8 3' },
  info: { word: 'Note', shape: 'M8 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8' },
};

export const rank = (status) => Object.keys(STATUSES).indexOf(status);
export const statusWord = (status) => STATUSES[status].word;

export const Icon = ({ status }) => html`
  <svg class="icon ${status}" viewBox="0 0 16 16" aria-hidden="true">
    <path d=${STATUSES[status].shape} /><path class="mark" d=${STATUSES[status].mark} />
  </svg>`;

export const Badge = ({ status, children }) => html`
  <span class="badge ${status}"><${Icon} status=${status} />${children ?? statusWord(status)}</span>`;

export const Time = ({ at }) => html`<time datetime=${new Date(at).toISOString()}>${time(at)}</time>`;

export const MINUTE = 60_000;

/** The time since then, ms. The component is drawn again whenever its `duration` changes. */
export function useAge(at) {
  const [, redraw] = useState(0);
  const age = now() - new Date(at).getTime();
  useEffect(() => {
    if (!at) return undefined;
    const step = age < MINUTE ? 1000 : MINUTE;
    const timer = setTimeout(() => redraw((n) => n + 1), step - (Math.max(0, age) % step));
    return () => clearTimeout(timer);
  });
  return age;
}

export const Ago = ({ at }) => html`<${Time} at=${at} /> (${duration(useAge(at))} ago)`;

export const ServiceLink = ({ name }) => html`<a href=${link('services', name)}>${name}</a>`;
export const MachineLink = ({ name }) => html`<a href=${link('machines', name)}>${name}</a>`;

export const Tags = ({ tags }) => (tags ?? []).map((tag) => html`<span class="tag">${tag}</span> `);

export const Notice = ({ status = 'warning', role, children }) => html`
  <div class="notice ${status}" role=${role}><${Icon} status=${status} /><div>${children}</div></div>`;

/** What to show while an answer of useApi or useWatch has no data. */
export function Pending({ of }) {
  return of.error ? html`<${Notice}>${of.error.message}<//>` : html`<p class="muted loading">Loading…</p>`;
}

/** The same for a part of a view that the client may not read. */
export const Unavailable = ({ of }) => (of.error ? html`<p class="muted">Not available: ${of.error.message}</p>` : html`<${Pending} of=${of} />`);

/** The heading of a view, which also names the tab. */
export const Title = ({ children }) => html`<h1 tabindex="-1">${children}</h1>`;

/** Text of a program. It can scroll, so the keyboard must reach it. */
export const Output = ({ label, children }) => html`
  <pre class="output" tabindex="0" role="group" aria-label=${label}>${children}</pre>`;

/** Names and values; a row without a value is left out. */
export const Facts = ({ rows }) => html`
  <dl class="facts">
    ${rows.map(([name, value]) => (value || value === 0 ? html`<div><dt>${name}</dt><dd>${value}</dd></div>` : null))}
  </dl>`;

/** `columns` maps each heading to the function that gives its cell. The URL's parameter `sort` may name one of `sortable`. */
export function Table({ label, columns, rows, id, sortable = [], sort = '' }) {
  const all = Object.entries(columns);
  const heading = (name, key = name.toLowerCase()) => (sortable.includes(key)
    ? html`<th scope="col" aria-sort=${key === sort ? 'ascending' : undefined}>
        <button onClick=${() => setQuery({ sort: key === sort ? '' : key })}>${name}</button>
      </th>`
    : html`<th scope="col">${name}</th>`);
  return html`
    <div class="table" tabindex="0" role="group" aria-label=${label}>
      <table>
        <thead><tr>${all.map(([name]) => heading(name))}</tr></thead>
        <tbody>
          ${rows.map((row) => html`<tr key=${id(row)}>${all.map(([, cell]) => html`<td>${cell(row)}</td>`)}</tr>`)}
        </tbody>
      </table>
    </div>`;
}

/** Returns how many rows a long list shows, and the element that shows more of them. */
export function usePages(size) {
  const [limit, setLimit] = useState(size);
  const more = (total) =>
    total > limit &&
    html`<p class="more">
      <span class="muted">${number(limit)} of ${number(total)}</span>
      <button onClick=${() => setLimit(limit + size)}>Show more</button>
    </p>`;
  return [limit, more];
}

/** Time after the last key until a filter is applied, ms. */
const TYPING = 150;

/** A search field whose text is a parameter of the URL. */
export function Filter({ label, value = '', found, parameter = 'q' }) {
  const field = useRef();
  const timer = useRef();
  useLayoutEffect(() => {
    if (document.activeElement !== field.current) field.current.value = value;
  }, [value]);
  useLayoutEffect(() => () => clearTimeout(timer.current), []);
  const typed = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setQuery({ [parameter]: field.current.value }), TYPING);
  };
  return html`
    <div class="filter">
      <input ref=${field} type="search" aria-label=${label} placeholder=${label} spellcheck=${false} onInput=${typed} />
      <span class="muted" role="status">${value && found !== undefined ? count(found, 'result') : ''}</span>
    </div>`;
}

/** Whether one of the texts contains what was typed into a `Filter`. */
export const matches = (typed, ...texts) => texts.some((text) => text?.toLowerCase().includes((typed ?? '').trim().toLowerCase()));

/** Buttons of which one is pressed. `options` maps values to labels, and `counts` to numbers. */
export const Choice = ({ label, options, counts, value = '', onChoose }) => html`
  <div class="buttons choice" role="group" aria-label=${label}>
    ${Object.entries(options).map(([each, text]) => html`
      <button key=${each} aria-pressed=${String(each === value)} onClick=${() => onChoose(each)}>
        ${text}${counts?.[each] !== undefined && html` <b>${number(counts[each])}</b>`}
      </button>`)}
  </div>`;

/** A choice of one filter, which is the parameter `only` of the URL. */
export const Only = ({ options, counts, value }) => html`
  <${Choice} label="Show only" options=${{ '': 'All', ...options }} counts=${counts} value=${value} onChoose=${(only) => setQuery({ only })} />`;

/** For a list that the page has whole. `filters` maps values to [label, test]; returns the kept rows and the choice. */
export function filtered(rows, filters, value) {
  const each = (convert) => Object.fromEntries(Object.entries(filters).map(([name, filter]) => [name, convert(filter)]));
  const known = Object.hasOwn(filters, value);
  return [
    known ? rows.filter(filters[value][1]) : rows,
    html`<${Only} options=${each(([label]) => label)} counts=${each(([, test]) => rows.filter(test).length)} value=${known ? value : ''} />`,
  ];
}

/** A shorter list needs no filter. */
export const LONG_LIST = 10;

/** A modal dialog while it is rendered. The browser keeps the focus inside and closes it on Escape. */
export function Dialog({ label, kind = '', onClose, children }) {
  const element = useRef();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog.showModal();
    // Closing returns the focus to where it was.
    return () => dialog.close();
  }, []);
  const outside = (event) => event.target === element.current && onClose();
  return html`
    <dialog ref=${element} class=${kind} aria-label=${label} onClose=${onClose} onMouseDown=${outside}>
      <div>${children}</div>
    </dialog>`;
}

/** A dialog with a form. `submit` gets the fields; if it fails, the dialog stays and shows why. */
export function FormDialog({ title, verb, submit, onClose, children }) {
  const [{ busy, error }, set] = useState({});
  async function submitted(event) {
    event.preventDefault();
    if (busy) return;
    set({ busy: true });
    try {
      await submit(Object.fromEntries(new FormData(event.target)));
      onClose();
    } catch (failure) {
      set({ error: failure.message });
    }
  }
  return html`
    <${Dialog} label=${title} onClose=${onClose}>
      <form onSubmit=${submitted}>
        <h2>${title}</h2>
        ${children} ${error && html`<${Notice} status="critical" role="alert">${error}<//>`}
        <div class="buttons end">
          <button type="button" onClick=${onClose}>Cancel</button>
          <button class="primary" aria-disabled=${String(Boolean(busy))}>${verb}</button>
        </div>
      </form>
    <//>`;
}

/** A button that opens such a dialog. */
export function FormButton({ label, onOpen, ...form }) {
  const [open, setOpen] = useState(false);
  return html`
    <button aria-haspopup="dialog" onClick=${() => (onOpen?.(), setOpen(true))}>${label}</button>
    ${open && html`<${FormDialog} ...${form} onClose=${() => setOpen(false)} />`}`;
}
