// The dialog behind `/`: jumps to any service, machine, key or view.

import { html, useLayoutEffect, useMemo, useState } from './preact.js';
import { count } from './format.js';
import { useApi } from './live.js';
import { link } from './router.js';
import { Dialog, Icon, statusWord } from './widgets.js';

/** Results that are rendered; typing more is faster than reading more. */
const MAX_RESULTS = 30;
const SHORTCUT_OFF = 'discovery.shortcutOff';

const VIEWS = [
  ['Problems', ''], ['Services', 'services'], ['Machines', 'machines'], ['Puppet', 'puppet'], ['Timeline', 'timeline'],
  ['Key/value', 'kv'], ['Cluster', 'cluster'],
];

/** Speech input can type a slash by accident, so the shortcut can be turned off (WCAG 2.1.4). */
export const hasShortcut = () => !localStorage.getItem(SHORTCUT_OFF);

const entry = (kind, section, name, status, also = '') =>
  ({ kind, section, name, status, text: `${name} ${also}`.toLowerCase() });

/** Whole names first, then beginnings, then the rest; within each, in the order of the lists. */
function find(lists, typed) {
  const wanted = typed.trim().toLowerCase();
  const words = wanted.split(/\s+/);
  const ranks = [[], [], []];
  let total = 0;
  for (const list of lists) {
    for (const each of list) {
      if (!words.every((word) => each.text.includes(word))) continue;
      total++;
      const begins = each.text.startsWith(wanted);
      const found = ranks[begins ? Number(each.name.length !== wanted.length) : 2];
      if (found.length < MAX_RESULTS) found.push(each);
    }
  }
  return { total, results: ranks.flat().slice(0, MAX_RESULTS) };
}

/** Reads a list once, when the dialog opens. */
function useEntries(target, convert) {
  const { data, loading } = useApi(target, { version: 0 });
  return useMemo(() => (loading ? null : data ? convert(data) : []), [data, loading]);
}

export function Search({ onClose }) {
  const [typed, setTyped] = useState('');
  const [chosen, choose] = useState(0);
  const lists = [
    useEntries('overview/services?stale', (all) =>
      all.Services.map((each) => entry('service', 'services', each.Name, each.Status, each.Tags.join(' ')))),
    useEntries('overview/nodes?stale', (all) =>
      all.Nodes.map((each) => entry('machine', 'machines', each.Name, each.Status, each.Address))),
    useMemo(() => VIEWS.map(([name, section]) => entry('view', section, name)), []),
    useEntries('kv/?keys&stale', (all) => all.map((key) => entry('key', 'kv', key))),
  ];
  const { total, results } = useMemo(() => find(lists.filter(Boolean), typed), [typed, ...lists]);
  const active = Math.min(chosen, results.length - 1);
  useLayoutEffect(() => document.getElementById(`result-${active}`)?.scrollIntoView({ block: 'nearest' }), [active]);

  function open(result) {
    onClose();
    location.hash = link(result.section, result.kind === 'view' ? '' : result.name);
  }
  function pressed(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && results.length) choose((active + step + results.length) % results.length);
    else if (event.key === 'Enter' && results[active]) open(results[active]);
    else return;
    event.preventDefault();
  }
  const toggled = (event) => localStorage.setItem(SHORTCUT_OFF, event.target.checked ? '' : 'true');

  return html`
    <${Dialog} label="Search" kind="search" onClose=${onClose}>
      <input role="combobox" aria-label="Service, machine, address, tag or key" aria-controls="results" aria-expanded="true"
        aria-autocomplete="list" aria-activedescendant=${active < 0 ? undefined : `result-${active}`}
        placeholder="Service, machine, address, tag or key" autocomplete="off" autocapitalize="off" spellcheck=${false}
        onInput=${(event) => (setTyped(event.target.value), choose(0))} onKeyDown=${pressed} />
      <ul id="results" role="listbox" aria-label="Results" tabindex="-1">
        ${results.map((each, i) => html`
          <li id="result-${i}" role="option" aria-selected=${String(i === active)} onClick=${() => open(each)}>
            ${each.status ? html`<${Icon} status=${each.status} />` : html`<span class="icon"></span>`}
            <span class="name">${each.name}</span>
            <span class="muted">${each.kind}${each.status && each.status !== 'passing' && `, ${statusWord(each.status).toLowerCase()}`}</span>
          </li>`)}
      </ul>
      <div class="line muted">
        <span role="status">${lists.includes(null) ? 'Loading…' : count(total, 'result')}</span>
        <label class="inline"><input type="checkbox" checked=${hasShortcut()} onChange=${toggled} /> Open with <kbd>/</kbd></label>
        <button onClick=${onClose}>Close</button>
      </div>
    <//>`;
}
