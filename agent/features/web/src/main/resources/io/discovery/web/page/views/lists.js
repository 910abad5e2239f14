// All services and all machines, worst first. The agent filters and cuts the lists.

import { html } from '../preact.js';
import { path } from '../api.js';
import { number } from '../format.js';
import { useApi } from '../live.js';
import { Badge, Filter, MachineLink, Pending, ServiceLink, Table, Tags, Title, usePages } from '../widgets.js';

function List({ title, field, filter, query, columns }) {
  const [limit, more] = usePages(100);
  const target = path`overview/${field.toLowerCase()}?stale&search=${query.q?.trim() ?? ''}&limit=${limit}`;
  const list = useApi(target, { keep: true, every: 1000 });
  return html`
    <div class="line title"><${Title}>${title}<//><${Filter} label=${filter} value=${query.q} found=${list.data?.Total} /></div>
    ${list.data
      ? html`<${Table} label=${title} columns=${columns} rows=${list.data[field]} id=${(each) => each.Name} />${more(list.data.Total)}`
      : html`<${Pending} of=${list} />`}`;
}

export const Services = ({ query }) => html`
  <${List} title="Services" field="Services" filter="Filter by name or tag" query=${query} columns=${{
    Service: (each) => html`<${ServiceLink} name=${each.Name} />`,
    Status: (each) => html`<${Badge} status=${each.Status} />`,
    'Instances in DNS': (each) => `${number(each.Answered)} of ${number(each.Instances)}`,
    Tags: (each) => html`<${Tags} tags=${each.Tags} />`,
  }} />`;

export const Machines = ({ query }) => html`
  <${List} title="Machines" field="Nodes" filter="Filter by name or address" query=${query} columns=${{
    Machine: (each) => html`<${MachineLink} name=${each.Name} />`,
    Status: (each) => html`<${Badge} status=${each.Status}>${each.Absent ? 'Absent' : undefined}<//>`,
    Address: (each) => each.Address,
    Services: (each) => number(each.Instances),
  }} />`;
