// The machines that have asked for a service.

import { html } from '../preact.js';
import { isSame, useCaller } from '../actions.js';
import { datacenter, path } from '../api.js';
import { count } from '../format.js';
import { useApi } from '../live.js';
import { Ago, Filter, LONG_LIST, MachineLink, Table, Time, Unavailable, matches, usePages } from '../widgets.js';

/** @typedef {{Node: string, Datacenter: string, Last: string, Via: string[], Through: string}} Consumer */

/** A machine without an agent has only an address, and no view. */
const ADDRESS = /^[\d.]+$|:/;

/** @param {{service: string, search?: string}} props */
export function Consumers({ service, search }) {
  const answer = useApi(path`fleet/consumers/${service}?stale`, { every: 10_000 });
  const caller = useCaller();
  const [limit, more] = usePages(LONG_LIST);
  if (!answer.data) return html`<h2>Consumers</h2><${Unavailable} of=${answer} />`;
  /** @type {{Consumers: Consumer[], Since: string, Notes: string[]}} */
  const { Consumers: all, Since: since, Notes: notes } = answer.data;
  const kept = all.filter((each) => matches(search, each.Node, each.Datacenter, ...each.Via));
  /** @type {Record<string, (each: Consumer) => unknown>} */
  const columns = {
    Machine({ Node: node, Datacenter: from }) {
      if (from && !isSame(from, datacenter || (caller?.Datacenter ?? from))) return `${node || 'machines'} in ${from}`;
      return ADDRESS.test(node) ? node : html`<${MachineLink} name=${node} />`;
    },
    'Last seen': (each) => html`<${Ago} at=${each.Last} />`,
    'Asks by': (each) => each.Via.join(', ') + (each.Through && `, through ${each.Through}`),
  };
  return html`
    <section class="consumers">
      <div class="line section">
        <h2>Consumers</h2>
        <span class="muted">${all.length ? count(all.length, 'machine') : 'none'} seen${since && html` since <${Time} at=${since} />`}</span>
        ${(all.length > LONG_LIST || search) && html`<${Filter} label="Filter consumers" parameter="consumer" value=${search} found=${kept.length} />`}
      </div>
      ${kept.length > 0 && html`
        <${Table} label="Consumers" rows=${kept.slice(0, limit)} columns=${columns} id=${(/** @type {Consumer} */ each) => `${each.Datacenter} ${each.Node}`} />`}
      ${more(kept.length)}
      <p class="detail muted small">${notes.join(' ')}</p>
    </section>`;
}
