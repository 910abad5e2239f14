// One machine: services, checks, last Puppet run, round-trip times, versions.

import { html } from '../preact.js';
import { Incident, Interventions, Retire, Silence, Silences, incidentOf, isSame } from '../actions.js';
import { path } from '../api.js';
import { Checks, Health, checkStatus, hasLiveAgent, useInstances } from '../checks.js';
import { RecentEvents, TimelineLink } from '../events.js';
import { count, hostPort } from '../format.js';
import { useApi, useWatch } from '../live.js';
import { Badge, Facts, MachineLink, Pending, ServiceLink, Table, Tags, Title, rank, usePages } from '../widgets.js';
import { Related } from './problems.js';
import { PuppetRun } from './puppet.js';
import { Rollouts, useRollouts } from './rollouts.js';

/** Members and coordinates are lists of all machines, and change slowly. */
const RARELY = { every: 30_000 };

/** Up to this many round-trip times are listed; more are summarised. */
const FEW = 6;

/** The product's version on a member of the gossip pool. */
export const versionOf = (member) => member.Tags.build?.split(':')[0] ?? 'unknown';

/** Estimated round-trip time in ms, as `discovery rtt` computes it from network coordinates. */
function roundTrip(a, b) {
  const plain = Math.hypot(...a.Vec.map((each, i) => each - b.Vec[i])) + a.Height + b.Height;
  const adjusted = plain + a.Adjustment + b.Adjustment;
  return 1000 * (adjusted > 0 ? adjusted : plain);
}

const millis = (value) => `${value.toFixed(value < 10 ? 2 : 0)} ms`;

function RoundTrips({ name, members }) {
  const coordinates = useApi('coordinate/nodes?stale', RARELY);
  if (!coordinates.data) return html`<${Pending} of=${coordinates} />`;
  const own = coordinates.data.find((each) => each.Node === name);
  const others = coordinates.data
    .filter((each) => own && each !== own)
    .map((each) => ({ node: each.Node, time: roundTrip(own.Coord, each.Coord) }))
    .sort((a, b) => a.time - b.time);
  if (!others.length) return html`<p class="muted">No estimates: they need gossip between two agents.</p>`;
  const servers = new Set(members?.filter((each) => each.Tags.role === 'consul').map((each) => each.Name));
  const to = ({ node, time }) => html`${millis(time)} to <${MachineLink} name=${node} />`;
  if (others.length <= FEW) return others.map((each) => html`<p>${to(each)}</p>`);
  return html`<${Facts} rows=${[
    ['Nearest', to(others[0])],
    ['Median', `${millis(others[others.length >> 1].time)} of ${count(others.length, 'machine')}`],
    ['Farthest', to(others.at(-1))],
    ...others.filter((each) => servers.has(each.node)).map((each) => ['Server', to(each)]),
  ]} />`;
}

function Services({ node, services }) {
  const [limit, more] = usePages(50);
  const rows = services.toSorted((a, b) => rank(a.Status) - rank(b.Status));
  if (!rows.length) return html`<p class="muted">None.</p>`;
  return html`<${Table} label="Services" rows=${rows.slice(0, limit)} id=${(each) => each.ID} columns=${{
    Service: (each) => html`<${ServiceLink} name=${each.Service} /> <span class="muted">${each.ID !== each.Service && each.ID}</span>`,
    Status: (each) => html`<${Health} status=${each.Status} unchecked=${each.Unchecked} />`,
    Address: (each) => hostPort(each.Address || node.Address, each.Port),
    Tags: (each) => html`<${Tags} tags=${each.Tags} />`,
  }} />${more(rows.length)}`;
}

function Known({ node, services, checks }) {
  const name = node.Node;
  const members = useApi('agent/members', RARELY).data;
  const member = members?.find((each) => each.Name === name);
  const [limit, more] = usePages(12);
  const worstFirst = checks.toSorted((a, b) => rank(checkStatus(a)) - rank(checkStatus(b)));
  return html`
    <div class="columns wide">
      <div>
        <h2>Services</h2>
        <${Services} node=${node} services=${services} />
        <h2>Checks</h2>
        <div class="card"><${Checks} checks=${worstFirst.slice(0, limit)} hasAgent=${hasLiveAgent(checks)} /></div>
        ${more(checks.length)}
      </div>
      <div>
        <h2>Agent</h2>
        <div class="card">
          <${Facts} rows=${[
            ['Address', node.Address],
            ['Role', members && (member ? (member.Tags.role === 'consul' ? 'server' : 'client agent') : 'no agent')],
            ['Version', member && versionOf(member)],
            ['Protocols', member && `gossip ${member.ProtocolCur}${member.Tags.raft_vsn ? `, Raft ${member.Tags.raft_vsn}` : ''}`],
            ...Object.entries(node.Meta ?? {}),
          ]} />
          <${Interventions} node=${name} names=${[...new Set(services.map((each) => each.Service))]} checks=${checks} />
        </div>
        <h2>Last Puppet run</h2>
        <div class="card puppet"><${PuppetRun} name=${name} hasAgent=${hasLiveAgent(checks)} /></div>
        <h2>Round-trip times</h2>
        <div class="card"><${RoundTrips} name=${name} members=${members} /></div>
      </div>
    </div>`;
}

export function Machine({ name }) {
  const checks = useWatch(path`health/node/${name}?stale`);
  const entry = useApi(checks.data && path`catalog/node/${name}?stale`, { version: checks.index ?? 0 });
  const row = useApi(path`overview/nodes?stale&search=${name}`, { every: 1000 }).data?.Nodes.find((each) => isSame(each.Name, name));
  const notifications = useApi(path`notify/status?name=${name}`, { every: 1000 }).data;
  const incident = incidentOf(notifications, 'node', name);
  const rolling = useRollouts();
  const rowOf = useInstances({ node: name });
  const services = Object.values(entry.data?.Services ?? {}).map((each) => ({ ...each, Status: 'unknown', ...rowOf(name, each.ID) }));
  const failing = row?.Down ? 0 : services.filter((each) => each.Status === 'critical').length;
  let body = html`<${Pending} of=${checks.data ? entry : checks} />`;
  if (entry.data) body = html`<${Known} node=${entry.data.Node} services=${services} checks=${checks.data} />`;
  if (entry.data === null) body = html`<p class="lead">There is no such machine, or you may not read it.</p>`;
  if (row?.Absent) {
    body = html`<p class="lead">It is expected at ${row.Address}, with ${count(row.Instances, 'instance')}.</p><${Retire} machines=${[row.Name]} />`;
  }
  return html`
    <p class="kind muted">Machine · <${TimelineLink} of=${{ node: name }} /></p>
    <div class="line title">
      <${Title}>${name}<//>
      ${row && (row.Status !== 'passing' || !failing) && html`<${Badge} status=${row.Status}>${row.Down || row.Absent ? 'Down' : undefined}<//>`}
      ${failing > 0 && html`<${Badge} status="critical">${count(failing, 'service')} critical<//>`}
      ${row && notifications?.Configured && html`<div class="aside"><${Silence} kind="node" name=${name} /></div>`}
    </div>
    <${Related} field="Machines" name=${name} kinds=${['absent', 'missing']} />
    <${Rollouts} status=${rolling} node=${name} />
    <${Silences} status=${notifications} />
    ${incident && html`<${Incident} incident=${incident} name=${name} />`}
    ${body}
    <${RecentEvents} of=${{ node: name }} />`;
}
