// One service: its instances, and for each why it is answered or not.

import { html, useState } from '../preact.js';
import { Incident, Interventions, Retire, Silence, Silences, incidentOf } from '../actions.js';
import { path } from '../api.js';
import { Cause, Chain, Checks, Health, causeOf, hasLiveAgent, idOf, isPlanned, useInstances } from '../checks.js';
import { RecentEvents, TimelineLink } from '../events.js';
import { count, hostPort, local, number } from '../format.js';
import { useApi, useLive, useSlowTick, useWatch } from '../live.js';
import { Badge, Facts, Filter, LONG_LIST, MachineLink, Notice, Pending, Tags, Time, Title, filtered, matches, rank, usePages } from '../widgets.js';
import { Availability } from './availability.js';
import { Consumers } from './consumers.js';
import { Related, Since } from './problems.js';
import { ServiceVersions } from './puppet.js';
import { Rollouts, useRollouts } from './rollouts.js';

/** Instances whose details are open at first; each asks its agent for the history of its checks. */
const MAX_OPEN = 4;

function Details({ instance: { Node: node, Service: service, Checks: checks }, explained: known }) {
  // Only its own agent knows the file of an instance, and `why` asks it only about failures.
  const asks = known?.Answered && !known.Whole && hasLiveAgent(checks);
  const own = useApi(asks && path`agent/why/${service.Service}?node=${node.Node}&relay`, { version: useSlowTick() }).data;
  const explained = own?.Instances.find((each) => each.ID === service.ID && each.Answered) ?? known;
  const cause = causeOf(explained);
  return html`
    ${cause && html`<${Cause} step=${cause} />`}
    <div class="columns">
      <section>
        ${explained && html`<h3>Why</h3><${Chain} explained=${explained} />`}
        <h3>Instance</h3>
        <${Facts} rows=${[
          ['Machine', html`<${MachineLink} name=${node.Node} />`],
          ['ID', service.ID],
          ['Weights', `${service.Weights.Passing} passing, ${service.Weights.Warning} warning`],
          ...Object.entries(service.Meta ?? {}),
        ]} />
        <${Interventions} node=${node.Node} service=${service} checks=${checks} />
      </section>
      <section>
        <h3>Checks</h3>
        ${checks.length ? html`<${Checks} checks=${checks} hasAgent=${hasLiveAgent(checks)} />` : html`<p class="muted">None.</p>`}
      </section>
    </div>`;
}

function Instance({ instance, status, unchecked, explained, openAtFirst }) {
  const { Node: node, Service: service, Checks: checks } = instance;
  const [chosen, choose] = useState();
  // Details that have opened stay open when the instance recovers.
  if (openAtFirst && chosen === undefined) choose(true);
  const open = chosen ?? openAtFirst;
  const planned = checks.filter(isPlanned);
  const weighted = ['maintenance', 'passing'].includes(status) && planned.length > 0 && planned.every((each) => each.Type === 'weight');
  return html`
    <li class="card instance ${unchecked && status === 'passing' ? 'unknown' : status}">
      <h2>
        <button class="line" aria-expanded=${String(open)} onClick=${() => choose(!open)}>
          <${Health} status=${status} unchecked=${unchecked}>${weighted ? (service.Weights.Passing ? 'Weight set' : 'Drained') : undefined}<//>
          <b>${node.Node}</b>
          <span class="muted">${hostPort(service.Address || node.Address, service.Port)}</span>
          <span><${Tags} tags=${service.Tags} /></span>
          <span class="since muted">${explained && (explained.Answered ? 'in DNS' : 'not in DNS')}</span>
        </button>
      </h2>
      ${open && html`<${Details} instance=${instance} explained=${explained} />`}
    </li>`;
}

/** A definition that `why` knows, but the catalog does not: a refused file, or one that was removed. */
const Unregistered = ({ explained }) => html`
  <li class="card critical">
    <div class="line"><${Badge} status="critical">Not registered<//><h2>${explained.ID} on <${MachineLink} name=${explained.Node} /></h2></div>
    ${causeOf(explained) && html`<${Cause} step=${causeOf(explained)} />`}
  </li>`;

/** An instance of /v1/expected/absent. */
const Absent = ({ absence }) => html`
  <li class="card absent critical">
    <div class="line">
      <${Badge} status="critical">Absent<//><h2>${absence.ID} on <${MachineLink} name=${absence.Node} /></h2>
      <span class="since muted">since <${Time} at=${absence.Since} /></span>
    </div>
    <p class="detail">The machine ${absence.Cause}. The instance is expected until <${Time} at=${absence.Until} />, unless the machine is retired.</p>
    <${Retire} machines=${[absence.Node]} />
  </li>`;

/** During a rollout, most of these repeat its turns. */
const isClusterNote = (step) => step.Link === 'cluster' && step.Finding !== 'stops';

const notices = (steps = []) => steps.map((step) => html`
  <${Notice} status=${step.Finding === 'stops' ? 'critical' : 'warning'}><b>${local(step.Text)}</b>${step.Mend && `; ${step.Mend}`}<//>`);

const FILTERS = {
  failing: ['Failing', ({ status }) => ['critical', 'warning'].includes(status)],
  maintenance: ['In maintenance', ({ status }) => status === 'maintenance'],
  unchecked: ['Without a check', ({ unchecked }) => unchecked],
};

function Instances({ absent, unregistered, instances, explanations, query }) {
  const [limit, more] = usePages(25);
  const missing = (each, card) => ({ status: 'critical', texts: [each.Node, each.ID], card: () => card });
  const all = [
    ...absent.map((each) => missing(each, html`<${Absent} key=${idOf(each.Node, each.ID)} absence=${each} />`)),
    ...unregistered.map((each) => missing(each, html`<${Unregistered} key=${idOf(each.Node, each.ID)} explained=${each} />`)),
    ...instances.map(({ instance, status, unchecked, id }, i) => ({
      status,
      unchecked,
      texts: [id, instance.Service.Address || instance.Node.Address, ...(instance.Service.Tags ?? [])],
      card: () => html`
        <${Instance} key=${id} instance=${instance} status=${status} unchecked=${unchecked} explained=${explanations.get(id)}
          openAtFirst=${i < MAX_OPEN && (status !== 'passing' || instances.length <= 2)} />`,
    })),
  ];
  const [kept, choice] = filtered(all.filter((each) => matches(query.q, ...each.texts)), FILTERS, query.only);
  return html`
    ${(all.length > LONG_LIST || query.q || query.only) && html`
      <div class="line tools">${choice}<${Filter} label="Filter by machine, address or tag" value=${query.q} found=${kept.length} /></div>`}
    <ul class="cards">${kept.slice(0, limit).map((each) => each.card())}</ul>
    ${more(kept.length)}`;
}

export function Service({ name, query }) {
  const health = useWatch(path`health/service/${name}?stale`);
  const version = `${health.index} ${useSlowTick()}`;
  const why = useApi(!health.loading && path`agent/why/${name}`, { version });
  const rolling = useRollouts();
  const rowOf = useInstances({ service: name });
  const notifications = useApi(path`notify/status?name=${name}`, { every: 1000 }).data;
  const absent = useApi(path`expected/absent?stale&service=${name}`, { every: 1000 }).data?.Instances ?? [];
  const incident = incidentOf(notifications, 'service', name);
  const problem = useLive().overview?.Problems.find((each) => each.Kind === 'service' && each.Name.toLowerCase() === name.toLowerCase());

  const explanations = new Map(why.data?.Instances.map((each) => [idOf(each.Node, each.ID), each]));
  const instances = (health.data ?? [])
    // For load balancers, the API repeats a drain as a critical check.
    .map((instance) => ({ ...instance, Checks: instance.Checks.filter((each) => each.Type !== 'drain') }))
    .flatMap((instance) => {
      const row = rowOf(instance.Node.Node, instance.Service.ID);
      return row ? [{ instance, status: row.Status, unchecked: row.Unchecked, id: idOf(instance.Node.Node, instance.Service.ID) }] : [];
    })
    .sort((a, b) => rank(a.status) - rank(b.status));
  const listed = new Set([...(health.data ?? []).map((each) => idOf(each.Node.Node, each.Service.ID)), ...absent.map((each) => idOf(each.Node, each.ID))]);
  const answered = why.data?.Instances.filter((each) => each.Answered).length;
  return html`
    <p class="kind muted">Service · <${TimelineLink} of=${{ service: name }} /></p>
    <div class="line title">
      <${Title}>${name}<//>
      ${problem && html`<${Badge} status=${problem.Status} /><${Since} problem=${problem} why=${why.data} incident=${incident} />`}
      ${notifications?.Configured && html`<div class="aside"><${Silence} kind="service" name=${name} /></div>`}
    </div>
    ${!health.data && html`<${Pending} of=${health} />`}
    ${instances.length > 0 && html`<p class="lead">
      ${why.data ? `DNS answers with ${number(answered)} of ` : ''}${count(listed.size, 'instance')}.<${ServiceVersions} service=${name} />
    </p>`}
    ${health.data?.length === 0 && !why.data && html`<p class="lead">No instance is registered, or you may not read any.</p>`}
    ${why.error && html`<p class="muted">No explanations: ${why.error.message}</p>`}
    ${notices(why.data?.Steps.filter((step) => !isClusterNote(step)))}
    ${incident && html`<${Incident} incident=${incident} name=${name} />`}
    <${Related} field="Services" name=${name} kinds=${['missing']} />
    <${Silences} status=${notifications} />
    <${Rollouts} status=${rolling} service=${name} notes=${notices(why.data?.Steps.filter(isClusterNote))} />
    <${Availability} service=${name} since=${query.since} />
    <${Instances} absent=${absent} instances=${instances} explanations=${explanations} query=${query}
      unregistered=${[...explanations].filter(([id, each]) => !listed.has(id) && !each.Answered).map(([, each]) => each)} />
    <${RecentEvents} of=${{ service: name }} />
    <${Consumers} service=${name} search=${query.consumer} />`;
}
