// Servers, members, and the activity of the last hours.

import { html, useLayoutEffect, useRef } from '../preact.js';
import { count, number } from '../format.js';
import { useApi, useLive } from '../live.js';
import { Badge, Facts, Filter, LONG_LIST, MachineLink, Pending, Table, Time, Title, filtered, matches, usePages } from '../widgets.js';
import { versionOf } from './machine.js';

const MEMBER_STATUS = ['unknown', 'alive', 'leaving', 'left', 'failed'];

/** The last interval is plotted once it has this length, ms; before, its rates are noise. */
const MIN_INTERVAL = 5000;

function Servers({ members }) {
  const { hasLeader } = useLive();
  // Status 429 means that a server is unhealthy.
  const health = useApi('operator/autopilot/health', { every: 2000, accept: [429] });
  const known = members?.filter((each) => each.Tags.role === 'consul') ?? [];
  const version = ({ Name }) => known.filter((each) => each.Name === Name).map(versionOf);
  const name = (each) => html`<${MachineLink} name=${each.Name} />`;
  if (hasLeader === false || health.error) {
    return html`
      <p class="lead">${hasLeader ? health.error.message : 'Only a leader knows the state of replication.'} Gossip reports:</p>
      <${Table} label="Servers" rows=${known} id=${(each) => each.Name}
        columns=${{ Server: name, Status: memberBadge, Address: (each) => each.Addr, Version: versionOf }} />`;
  }
  if (!health.data) return html`<${Pending} of=${health} />`;
  const { Servers: servers, FailureTolerance: spare } = health.data;
  const leader = servers.find((each) => each.Leader);
  const lag = (each) => Math.max(0, (leader?.LastIndex ?? 0) - each.LastIndex);
  return html`
    <p class="lead">
      ${leader && `${leader.Name} leads in term ${leader.LastTerm}. `}
      ${spare ? `Writes continue if ${count(spare, 'server')} ${spare === 1 ? 'fails' : 'fail'}.` : 'Writes stop if a voting server fails.'}
    </p>
    <${Table} label="Servers" rows=${servers} id=${(each) => each.ID} columns=${{
      Server: name,
      Status: (each) => html`<${Badge} status=${each.Healthy ? 'passing' : 'critical'}>${each.Healthy ? 'Healthy' : each.SerfStatus === 'alive' ? 'Behind' : 'Failed'}<//>`,
      Role: (each) => (each.Leader ? html`<b>leader</b>` : each.Voter ? 'follower' : 'no vote yet'),
      'Replication lag': (each) => (each.Leader ? '–' : `${number(lag(each))} ${lag(each) === 1 ? 'entry' : 'entries'}`),
      'Last contact': (each) => (each.Leader ? '–' : each.LastContact.replace(/\.\d+/, '')),
      // A new leader begins to observe anew, so this is not how long a server has been stable.
      'Status observed since': (each) => html`<${Time} at=${each.StableSince} />`,
      Address: (each) => each.Address,
      Version: version,
    }} />`;
}

function memberBadge({ Status }) {
  const word = MEMBER_STATUS[Status];
  return html`<${Badge} status=${{ alive: 'passing', failed: 'critical' }[word] ?? 'maintenance'}>${word}<//>`;
}

function tally(members, kind) {
  const counts = new Map();
  members.forEach((each) => counts.set(kind(each), (counts.get(kind(each)) ?? 0) + 1));
  return [...counts].sort((a, b) => b[1] - a[1]);
}

const MEMBER_FILTERS = {
  failing: ['Not alive', (each) => MEMBER_STATUS[each.Status] !== 'alive'],
  servers: ['Servers', (each) => each.Tags.role === 'consul'],
};

function Members({ members, query }) {
  const [limit, more] = usePages(10);
  const [kept, choice] = filtered(members.filter((each) => matches(query.q, each.Name, each.Addr, versionOf(each))), MEMBER_FILTERS, query.only);
  const sorted = kept.toSorted((a, b) => b.Status - a.Status || a.Name.localeCompare(b.Name));
  return html`
    <${Facts} rows=${[
      ['Status', tally(members, (each) => MEMBER_STATUS[each.Status]).map(([word, n]) => `${number(n)} ${word}`).join(', ')],
      ['Versions', tally(members, versionOf).map(([version, n]) => `${version} on ${count(n, 'machine')}`).join(', ')],
    ]} />
    ${(members.length > LONG_LIST || query.q || query.only) && html`
      <div class="line tools">${choice}<${Filter} label="Filter by name, address or version" value=${query.q} found=${kept.length} /></div>`}
    <${Table} label="Members" rows=${sorted.slice(0, limit)} id=${(each) => each.Name} columns=${{
      Member: (each) => html`<${MachineLink} name=${each.Name} />`,
      Status: memberBadge,
      Role: (each) => (each.Tags.role === 'consul' ? 'server' : 'client agent'),
      Address: (each) => each.Addr,
      Version: versionOf,
    }} />
    ${more(kept.length)}`;
}

/** `series` maps labels to fields of an interval; the plot shows them per `unit` seconds. */
function Plot({ title, intervals, series, unit }) {
  const element = useRef();
  const chart = useRef();
  const fields = Object.values(series);
  const seconds = (each) => (Date.parse(each.End) - Date.parse(each.Start)) / 1000;
  const rate = (each, field) => (each[field] * unit) / Math.max(unit, seconds(each));
  useLayoutEffect(() => {
    // The library is loaded only for this view.
    chart.current = import('../plot.js').then(({ createPlot }) => createPlot(element.current, Object.keys(series)));
    return () => chart.current.then((plot) => plot?.destroy());
  }, []);
  useLayoutEffect(() => {
    // Each rate is drawn as a step that ends at its time.
    const points = [{ ...intervals[0], at: intervals[0].Start }, ...intervals.map((each) => ({ ...each, at: each.End }))];
    const data = [points.map((each) => Date.parse(each.at) / 1000), ...fields.map((field) => points.map((each) => rate(each, field)))];
    chart.current.then((plot) => plot?.show(data));
  }, [intervals]);
  const summary = Object.entries(series).map(([label, field]) => {
    const peak = intervals.reduce((a, b) => (rate(b, field) > rate(a, field) ? b : a));
    const total = intervals.reduce((sum, each) => sum + each[field], 0);
    return html`<div>${label}: ${number(total)} in all${total > 0 && html`, peak ${number(rate(peak, field))} at <${Time} at=${peak.End} />`}</div>`;
  });
  return html`
    <figure class="card">
      <figcaption><h3>${title}</h3></figcaption>
      <div class="plot" ref=${element} aria-hidden="true"></div>
      <div class="muted small">${summary}</div>
    </figure>`;
}

function Activity() {
  const activity = useApi('operator/activity', { every: 5000 });
  if (!activity.data) return html`<${Pending} of=${activity} />`;
  const intervals = activity.data.Intervals.filter((each) => Date.parse(each.End) - Date.parse(each.Start) >= MIN_INTERVAL);
  if (!intervals.length) return html`<p class="muted">${activity.data.Server} has just started to record.</p>`;
  return html`
    <p class="muted">Recorded by ${activity.data.Server} since <${Time} at=${intervals[0].Start} />. Reads are counted for this server only.</p>
    <div class="plots">
      <${Plot} title="Writes per second" intervals=${intervals} series=${{ Writes: 'Writes' }} unit=${1} />
      <${Plot} title="Reads per second" intervals=${intervals} series=${{ HTTP: 'HTTPReads', DNS: 'DNSAnswers' }} unit=${1} />
      <${Plot} title="Health changes per minute" intervals=${intervals} series=${{ Changes: 'HealthChanges' }} unit=${60} />
    </div>`;
}

export function Cluster({ query }) {
  const members = useApi('agent/members', { every: 5000 });
  return html`
    <${Title}>Cluster<//>
    <h2>Servers</h2>
    <${Servers} members=${members.data} />
    <h2>Activity</h2>
    <${Activity} />
    <h2>Members</h2>
    ${members.data ? html`<${Members} query=${query} members=${members.data} />` : html`<${Pending} of=${members} />`}`;
}
