// The machines by Puppet's configuration version, and the last run of one machine.

import { html } from '../preact.js';
import { path } from '../api.js';
import { Cells } from '../cells.js';
import { count, number } from '../format.js';
import { useApi } from '../live.js';
import { link } from '../router.js';
import { Ago, Badge, Facts, Filter, MachineLink, Pending, Table, Title, Unavailable, filtered, matches, usePages } from '../widgets.js';

/**
 * @typedef {{Node: string, Version: string, Environment: string, LastRunVersion: string, LastRun: string, State: string, Flags: string[], Changed: number, Failed: number, Message: string}} Row
 * @typedef {{Resource: string}[] | undefined} Resources
 */

/**
 * Worst first.
 * @type {Record<string, {word: string, status: string}>}
 */
const STATES = {
  failed: { word: 'failed', status: 'critical' },
  down: { word: 'down', status: 'critical' },
  held: { word: 'held', status: 'maintenance' },
  disabled: { word: 'disabled', status: 'disabled' },
  overdue: { word: 'overdue', status: 'warning' },
  noop: { word: 'noop', status: 'idle' },
  unknown: { word: 'unknown', status: 'unknown' },
  ok: { word: 'applied', status: 'passing' },
};

const FILTERS = Object.fromEntries(Object.keys(STATES).filter((state) => state !== 'ok').map((state) =>
  [state, [state[0].toUpperCase() + state.slice(1), (/** @type {Row} */ row) => row.Flags.includes(state)]]));

/** The list has all machines, and runs are minutes apart. */
const RARELY = { every: 5000 };

/** @param {Row} row */
const stateOf = (row) => (Object.hasOwn(STATES, row.State) ? row.State : 'unknown');

/** @param {{flags: string[]}} props */
const Flags = ({ flags }) => (flags.length ? flags : ['ok']).map((flag) =>
  html`<${Badge} status=${STATES[flag]?.status ?? 'unknown'}>${STATES[flag]?.word ?? flag}<//> `);

/** @param {Row} row */
const isBehind = (row) => row.LastRunVersion !== '' && row.LastRunVersion !== row.Version;

/** @param {{rows: Row[], total: number}} props the machines of one version, and the number of all */
function Version({ rows, total }) {
  const { Version: version, Environment: environment } = rows[0];
  const groups = Object.entries(STATES).map(([state, look]) => ({ ...look, machines: rows.filter((row) => stateOf(row) === state).map((row) => row.Node) }));
  const held = [...new Set(rows.filter((row) => row.Flags.includes('held') && isBehind(row)).map((row) => row.LastRunVersion))];
  return html`
    <li class="version">
      <div>
        <b>${version ? html`<code>${version}</code>` : 'Version unknown'}</b>
        <p class="muted small">${number(rows.length)} of ${count(total, 'machine')}${version && !version.includes(environment) && ` · ${environment}`}</p>
        ${held.length > 0 && html`<p class="muted small">held: ${held.length > 2 ? count(held.length, 'version') : held.join(', ')}</p>`}
      </div>
      <${Cells} label="Machines with ${version || 'an unknown version'}" groups=${groups} among=${total} />
    </li>`;
}

/** @param {{rows: Row[], total: number}} props */
function Versions({ rows, total }) {
  const [limit, more] = usePages(8);
  /** @type {Map<string, Row[]>} */
  const byVersion = new Map();
  for (const row of rows) {
    const key = row.Version && `${row.Environment}\t${row.Version}`;
    if (!byVersion.has(key)) byVersion.set(key, []);
    byVersion.get(key)?.push(row);
  }
  const sorted = [...byVersion].sort(([a, ofA], [b, ofB]) => Number(!a) - Number(!b) || ofB.length - ofA.length || a.localeCompare(b));
  return html`
    <ul class="card versions">${sorted.slice(0, limit).map(([key, own]) => html`<${Version} key=${key} rows=${own} total=${total} />`)}</ul>
    ${more(sorted.length)}`;
}

/** @type {Record<string, (row: Row) => unknown>} */
const COLUMNS = {
  Machine: (row) => html`<${MachineLink} name=${row.Node} />`,
  State: (row) => html`<${Flags} flags=${row.Flags} />`,
  Version: (row) => (row.Version ? html`<code>${row.Version}</code>` : html`<span class="muted">unknown</span>`),
  'Last run': (row) => row.LastRun && html`<${Ago} at=${row.LastRun} />`,
  Note: (row) => row.Message && html`<p class="note">${row.Message}</p>`,
};

/** @param {{query: Record<string, string>}} props */
export function Puppet({ query }) {
  const answer = useApi(path`fleet/puppet?stale&service=${query.service ?? ''}`, RARELY);
  const [limit, more] = usePages(50);
  /** @type {Row[]} */
  const all = answer.data?.Machines ?? [];
  const order = Object.keys(STATES);
  const found = all
    .filter((row) => matches(query.q, row.Node, row.Version, row.LastRunVersion, row.Environment))
    .sort((a, b) => order.indexOf(stateOf(a)) - order.indexOf(stateOf(b)));
  const [kept, choice] = filtered(found, FILTERS, query.only);
  return html`
    <div class="line title">
      <${Title}>Puppet${query.service && ` on the machines of ${query.service}`}<//>
      <a href=${link('timeline', '', { kind: 'puppet', service: query.service })}>Past runs</a>
      <${Filter} label="Filter by machine or version" value=${query.q} found=${answer.data && kept.length} />
    </div>
    ${answer.data ? choice : html`<${Pending} of=${answer} />`}
    ${kept.length === 0 ? answer.data && html`<p class="muted">None.</p>` : html`
      <h2>Configuration versions</h2>
      <${Versions} rows=${kept} total=${all.length} />
      <h2>Machines</h2>
      <${Table} label="Machines" columns=${COLUMNS} rows=${kept.slice(0, limit)} id=${(/** @type {Row} */ row) => row.Node} />
      ${more(kept.length)}`}
    <p class="detail muted small">${answer.data?.Notes.join(' ')}</p>`;
}

/**
 * One line with the versions that the machines of a service run.
 * @param {{service: string}} props
 */
export function ServiceVersions({ service }) {
  /** @type {{Version: string, Machines: number}[]} */
  const all = useApi(path`fleet/puppet?stale&service=${service}`, { every: 30_000 }).data?.Versions ?? [];
  const text = all.length > 3 ? count(all.length, 'version') : all.map((each) => `${each.Version || 'unknown'} on ${count(each.Machines, 'machine')}`).join(', ');
  return all.some((each) => each.Version) && html` Puppet: <a href=${link('puppet', '', { service })}>${text}</a>.`;
}

/** @param {Resources} all */
const resources = (all) => (all?.length ? all.map((each) => html`<div><code>${each.Resource}</code></div>`) : null);

/**
 * The servers know which version the machine runs, also while it is down. Only its agent knows the resources.
 * @param {{name: string, hasAgent: boolean}} props
 */
export function PuppetRun({ name, hasAgent }) {
  const fleet = useApi(path`fleet/puppet?stale&node=${name}`, RARELY);
  const own = useApi(hasAgent && path`agent/puppet?node=${name}`, RARELY);
  /** @type {Row | undefined} */
  const reported = fleet.data?.Machines[0];
  const run = own.data;
  const row = reported?.LastRun || reported?.Flags.includes('disabled') ? reported : undefined;
  if (fleet.loading) return html`<${Pending} of=${fleet} />`;
  if (!run && !row) return hasAgent ? html`<${Unavailable} of=${own} />` : html`<p class="muted">Not available: this machine has no running agent.</p>`;
  // The agent knows of a run before the servers do.
  const ofAgent = run ? { failed: run.Failed || run.Failure, held: run.Held, disabled: run.Disabled, noop: run.Noop } : {};
  const flags = [...new Set([...Object.entries(ofAgent).filter(([, is]) => is).map(([flag]) => flag), ...(row?.Flags ?? [])])];
  const ended = run ? run.LastRun * 1000 : row?.LastRun;
  const catalog = run?.ConfigVersion ?? row?.LastRunVersion;
  const withheld = flags.includes('held') || flags.includes('noop');
  return html`<${Facts} rows=${[
    ['State', html`<${Flags} flags=${flags.length || row ? flags : ['unknown']} />`],
    ['Note', row?.Message || run?.Failure || run?.DisabledReason],
    ['Version', row?.Version && html`<a href=${link('puppet')}>${row.Version}</a>`],
    ['Catalog', catalog && (withheld || catalog !== row?.Version) && `${catalog}${withheld ? ', not fully applied' : ''}`],
    ['Ended', ended ? html`<${Ago} at=${ended} />` : ''],
    ['Result', ended ? `${number((run ?? row).Failed)} failed, ${number((run ?? row).Changed)} changed` : ''],
    ['Failed', resources(run?.FailedResources)],
    ['Held', resources(run?.HeldResources)],
    ['Changed', resources(run?.ChangedResources)],
  ]} />`;
}
