// All services and all machines, worst first. The agent filters and cuts the lists.

import { html } from '../preact.js';
import { path } from '../api.js';
import { Health } from '../checks.js';
import { number } from '../format.js';
import { useApi } from '../live.js';
import { Badge, Filter, MachineLink, Only, Pending, ServiceLink, Table, Tags, Title, usePages } from '../widgets.js';

const FILTERS = { failing: 'Failing', maintenance: 'In maintenance', unchecked: 'Without a check' };

const unchecked = (row) => row.Unchecked > 0 && html`<span class="muted">, ${number(row.Unchecked)} without a check</span>`;

function List({ title, field, filter, only, query, columns }) {
  const [limit, more] = usePages(100);
  const target = path`overview/${field.toLowerCase()}?stale&search=${query.q?.trim() ?? ''}&only=${query.only ?? ''}&limit=${limit}`;
  const list = useApi(target, { keep: true, every: 1000 });
  return html`
    <div class="line title"><${Title}>${title}<//><${Filter} label=${filter} value=${query.q} found=${list.data?.Total} /></div>
    ${(list.data?.Counts || (list.error && query.only)) && html`<${Only} options=${{ ...FILTERS, ...only }} counts=${list.data?.Counts} value=${query.only} />`}
    ${list.data?.Total === 0 ? html`<p class="muted">None.</p>` : list.data
      ? html`<${Table} label=${title} columns=${columns} rows=${list.data[field]} id=${(each) => each.Name} />${more(list.data.Total)}`
      : html`<${Pending} of=${list} />`}`;
}

export const Services = ({ query }) => html`
  <${List} title="Services" field="Services" filter="Filter by name or tag" only=${{ single: 'One instance' }} query=${query} columns=${{
    Service: (each) => html`<${ServiceLink} name=${each.Name} />`,
    Status: (each) => html`<${Health} status=${each.Status} unchecked=${each.Unchecked === each.Instances} />`,
    'Instances in DNS': (each) => html`${number(each.Answered)} of ${number(each.Instances)}${each.Unchecked < each.Instances && unchecked(each)}`,
    Tags: (each) => html`<${Tags} tags=${each.Tags} />`,
  }} />`;

export const Machines = ({ query }) => html`
  <${List} title="Machines" field="Nodes" filter="Filter by name or address" only=${{ empty: 'Without a service' }} query=${query} columns=${{
    Machine: (each) => html`<${MachineLink} name=${each.Name} />`,
    Status: (each) => html`<${Badge} status=${each.Status}>${each.Absent ? 'Absent' : undefined}<//>`,
    Address: (each) => each.Address,
    Services: (each) => html`${number(each.Instances)}${unchecked(each)}`,
  }} />`;
