// One cell for each machine, by its state. Each state has its own shape, colour and word.

import { html, useState } from './preact.js';
import { number } from './format.js';
import { link } from './router.js';
import { Icon, usePages } from './widgets.js';

/** @typedef {{word: string, status: string, machines: string[]}} Group */

/** Up to this many cells have names; more would push the rest of the view away. */
const MAX_NAMED = 24;

/** Above this number the cells are smaller, so that 2,000 fit the screen of a phone. */
const MAX_LARGE = 300;

/** @param {{groups: Group[]}} props */
function Named({ groups }) {
  const [limit, more] = usePages(2 * MAX_NAMED);
  const all = groups.flatMap(({ word, status, machines }) => machines.map((name) => ({ name, word, status })));
  return html`
    <ul class="named">
      ${all.slice(0, limit).map(({ name, word, status }) => html`
        <li key=${name}><a class=${status} href=${link('machines', name)}><${Icon} status=${status} /><b>${name}</b> <span>${word}</span></a></li>`)}
    </ul>
    ${more(all.length)}`;
}

/** @param {{target: HTMLElement}} event */
function openMachine({ target }) {
  if (target.dataset.name) location.hash = link('machines', target.dataset.name);
}

/**
 * Thousands of links would make the Tab key useless, so the buttons of the legend list the names.
 * @param {{groups: Group[]}} props
 */
function Small({ groups }) {
  const [listed, list] = useState('');
  return html`
    <div class="small-cells" aria-hidden="true" onClick=${openMachine}>
      ${groups.map(({ word, status, machines }) => machines.map((name) => html`<i class=${status} title="${name}: ${word}" data-name=${name}></i>`))}
    </div>
    <div class="buttons choice">
      ${groups.map(({ word, status, machines }) => html`
        <button key=${word} aria-expanded=${String(word === listed)} onClick=${() => list(word === listed ? '' : word)}>
          <i class=${status}></i> <b>${number(machines.length)}</b> ${word}
        </button>`)}
    </div>
    ${listed && html`<${Named} key=${listed} groups=${groups.filter((each) => each.word === listed)} />`}`;
}

/** @param {{label: string, groups: Group[], among?: number}} props `among` gives the cells of several parts of a whole one size */
export function Cells({ label, groups, among }) {
  const total = groups.reduce((sum, each) => sum + each.machines.length, 0);
  return html`
    <div class="cells ${(among ?? total) > MAX_LARGE ? 'dense' : ''}" role="group" aria-label=${label}>
      <${total > MAX_NAMED ? Small : Named} groups=${groups.filter((each) => each.machines.length > 0)} />
    </div>`;
}
