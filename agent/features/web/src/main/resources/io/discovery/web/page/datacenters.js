// The name of the shown datacenter, and the choice of another.

import { html, useState } from './preact.js';
import { datacenter } from './api.js';
import { useApi } from './live.js';
import { link } from './router.js';
import { Dialog } from './widgets.js';

/** @param {{caller?: {Datacenter: string, ReadOnly: boolean}, section: string}} props */
export function Datacenters({ caller, section }) {
  const [open, setOpen] = useState(false);
  const own = caller?.Datacenter;
  const shown = datacenter || own;
  // The read-only port serves only its own datacenter.
  /** @type {string[]} */
  const all = useApi(caller && !caller.ReadOnly && 'catalog/datacenters', { every: 30_000 }).data ?? [own];
  if (!own || all.every((each) => each === shown)) return html`<span class="muted">${shown}</span>`;
  /** @param {string} name */
  const address = (name) => `./${name === own ? '' : `?dc=${encodeURIComponent(name)}`}${link(section)}`;
  return html`
    <button class="datacenter" aria-haspopup="dialog" aria-label="Datacenter ${shown}" onClick=${() => setOpen(true)}>${shown}</button>
    ${open && html`
      <${Dialog} label="Datacenters" onClose=${() => setOpen(false)}>
        <h2>Datacenters</h2>
        <ul class="card keys">
          ${all.toSorted().map((name) => html`
            <li><a href=${address(name)} aria-current=${String(name === shown)} onClick=${() => setOpen(false)}>${name}</a></li>`)}
        </ul>
        <p class="detail muted small">This agent is in ${own}. It shows the others without actions.</p>
        <div class="buttons end"><button onClick=${() => setOpen(false)}>Close</button></div>
      <//>`}`;
}
