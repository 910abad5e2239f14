// All services and all machines, worst first. The agent filters and cuts the lists.

import { html } from '../preact.js';
import { path } from '../api.js';
import { Health } from '../checks.js';
import { number } from '../format.js';
import { useApi } from '../live.js';
import { Badge, Filter, MachineLink, Only, Pending, ServiceLink, Table, Tags, Title, usePages } from '../widgets.js';
import { History, useHistories } from './availability.js';

const FILTERS = { failing: 'Failing', maintenance: 'In maintenance', unchecked: 'Without a check' };

const unchecked = (row) => row.Unchecked > 0 && html`<span class="muted">, ${number(row.Unchecked)} without a check</span>`;

/** `whole`: whether all rows are needed, not only those that are shown. */
function useList(field, query, whole = false) {
  const [limit, more] = usePages(100);
  const target = path`overview/${field.toLowerCase()}?stale&search=${query.q?.trim() ?? ''}&only=${query.only ?? ''}&limit=${whole ? '' : limit}`;
  const list = useApi(target, { keep: true, every: 1000 });
  return { ...list, rows: list.data?.[field] ?? [], limit, more };
}

function List({ title, filter, only, query, list, columns, sortable = [] }) {
  return html`
    <div class="line title"><${Title}>${title}<//><${Filter} label=${filter} value=${query.q} found=${list.data?.Total} /></div>
    ${(list.data?.Counts || (list.error && query.only)) && html`<${Only} options=${{ ...FILTERS, ...only }} counts=${list.data?.Counts} value=${query.only} />`}
    ${list.data?.Total === 0 ? html`<p class="muted">None.</p>` : list.data
      ? html`
        <${Table} label=${title} columns=${columns} rows=${list.rows.slice(0, list.limit)} id=${(each) => each.Name} sortable=${sortable} sort=${query.sort} />
        ${list.more(list.data.Total)}`
      : html`<${Pending} of=${list} />`}`;
}

export function Services({ query }) {
  const sorts = query.sort === 'availability';
  const list = useList('Services', query, sorts);
  const histories = useHistories(list.rows);
  const share = (row) => histories.get(row.Name)?.data?.Percent ?? Number.MAX_VALUE;
  const rows = sorts ? list.rows.toSorted((a, b) => share(a) - share(b)) : list.rows;
  const read = rows.filter((each) => histories.has(each.Name)).length;
  return html`
    <${List} title="Services" filter="Filter by name or tag" only=${{ single: 'One instance' }} query=${query} list=${{ ...list, rows }} sortable=${['availability']} columns=${{
      Service: (each) => html`<${ServiceLink} name=${each.Name} />`,
      Status: (each) => html`<${Health} status=${each.Status} unchecked=${each.Unchecked === each.Instances} />`,
      Availability: (each) => html`<${History} of=${histories.get(each.Name)} unchecked=${each.Unchecked === each.Instances} />`,
      'Instances in DNS': (each) => html`${number(each.Answered)} of ${number(each.Instances)}${each.Unchecked < each.Instances && unchecked(each)}`,
      Tags: (each) => html`<${Tags} tags=${each.Tags} />`,
    }} />
    ${rows.length > 0 && html`<p class="detail muted small">
      Availability is that of the last 24 hours, with a mark for each hour.${read < rows.length && ` ${number(read)} of ${number(rows.length)} services are read so far.`}
    </p>`}`;
}

export const Machines = ({ query }) => html`
  <${List} title="Machines" list=${useList('Nodes', query)} filter="Filter by name or address" only=${{ empty: 'Without a service' }} query=${query} columns=${{
    Machine: (each) => html`<${MachineLink} name=${each.Name} />`,
    Status: (each) => html`<${Badge} status=${each.Status}>${each.Down || each.Absent ? 'Down' : undefined}<//>`,
    Address: (each) => each.Address,
    Services: (each) => html`${number(each.Instances)}${unchecked(each)}`,
  }} />`;
