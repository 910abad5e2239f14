// The first page: what is wrong now, worst first. The agent makes the list, also for `discovery status`.

import { html } from '../preact.js';
import { Incident, Retire, Silences, isSame } from '../actions.js';
import { path } from '../api.js';
import { Cause, causeOf, isAbsence, isPlanned } from '../checks.js';
import { count, duration, local, number } from '../format.js';
import { useApi, useLive, useSlowTick } from '../live.js';
import { link } from '../router.js';
import { Badge, Icon, MINUTE, MachineLink, Notice, ServiceLink, Time, Title, useAge, usePages } from '../widgets.js';
import { Progress, Rollouts, useRollouts } from './rollouts.js';

/** Problems for which `why` is asked; each request may involve other agents. The rest shows its checks. */
const MAX_EXPLAINED = 8;
const MAX_CAUSES = 2;

/** Buttons for machines on one card. The views of the machines have the others. */
const MAX_BUTTONS = 5;

export const urgentCount = (overview) =>
  overview?.Report.Entries.filter((each) => ['critical', 'degraded', 'warning'].includes(each.Status)).length ?? 0;

/** A text of an entry, in which the first occurrence of each of its services and machines is a link. */
function Linked({ entry, text }) {
  return local(text).split(/([\s,:;]+)/).map((word, i, all) => {
    const isMachine = entry.Machines.includes(word);
    if (isMachine && ['machine', 'on'].includes(all[i - 2])) return html`<${MachineLink} name=${word} />`;
    if (all.indexOf(word) < i) return word;
    if (entry.Services.includes(word)) return html`<${ServiceLink} name=${word} />`;
    return isMachine ? html`<${MachineLink} name=${word} />` : word;
  });
}

/** The steps of an instance that are failures of its checks or its machine. */
const failures = (explained) =>
  explained.Steps.filter((step) => step.Finding === 'stops' && ['check', 'node'].includes(step.Link));

/** When a service began to fail, by the agents that run its checks; nothing unless all of them know. */
function measuredStart({ Status: status }, why) {
  if (!why || !['critical', 'degraded'].includes(status)) return undefined;
  const starts = why.Instances
    .filter((each) => failures(each).length > 0 && !['intervention', 'announcement'].includes(causeOf(each).Link))
    .map((each) => Math.min(...failures(each).map((step) => Date.parse(step.Since))));
  const start = status === 'critical' ? Math.max(...starts) : Math.min(...starts);
  return Number.isFinite(start) ? start : undefined;
}

/** A server does not know when a failure began that it found at its start. Others may know better. */
function startOf(problem, why, incident) {
  if (problem.SinceExact) return { at: problem.Since, exact: true };
  const measured = measuredStart(problem, why);
  if (measured) return { at: measured, exact: true };
  // An incident begins when the leader sees the first of its instances fail, possibly much later than they did.
  const same = incident && problem.Status === 'critical' && problem.Instances === 1;
  return { at: same && Date.parse(incident.Since) < Date.parse(problem.Since) ? incident.Since : problem.Since, exact: false };
}

export const Since = ({ problem, why, incident }) => html`<${Start} ...${startOf(problem, why, incident)} />`;

function Start({ at, exact }) {
  const age = useAge(at);
  // "over 2 s" would suggest a new failure.
  const length = exact ? ` · ${duration(age)}` : age >= MINUTE && ` · over ${duration(age)}`;
  return at && html`<span class="since muted">since ${!exact && 'before '}<${Time} at=${at} />${length}</span>`;
}

function checkText(check) {
  if (isAbsence(check)) return check.Output;
  if (isPlanned(check)) return [check.Output, check.Notes].filter(Boolean).join(': ');
  return `check "${check.Name || check.CheckID}" is ${check.Status}${check.Output ? `: ${check.Output}` : ''}`;
}

function Causes({ problem, why }) {
  const stopped = why?.Instances.filter(causeOf) ?? [];
  // Failures before maintenance, and before healthy instances that DNS cannot answer.
  const order = (each) => Number(causeOf(each).Link === 'intervention' || failures(each).length === 0);
  stopped.sort((a, b) => order(a) - order(b));
  const causes = stopped.length
    ? stopped.map((each) => ({ node: each.Node, step: causeOf(each) }))
    : problem.Checks.map((each) => ({ node: each.Node, step: { Text: checkText(each) } }));
  const more = (stopped.length || problem.CheckCount) - MAX_CAUSES;
  return html`
    ${causes.slice(0, MAX_CAUSES).map(({ node, step }) => html`
      <div class="where">
        <div class="on"><${MachineLink} name=${node} /></div>
        <${Cause} step=${step} />
      </div>`)}
    ${more > 0 && html`<p><a href=${link('services', problem.Name)}>${number(more)} more of ${problem.Name}</a></p>`}`;
}

/** The cause of a blocked source may quote a value, so it has a route with permissions of its own. */
function GitCauses() {
  const sources = useApi('git/status?stale', { every: 10_000 }).data;
  return sources?.filter((each) => each.Problem).map((each) => html`<p class="detail">${each.Name}: ${each.Problem.Text}</p>`);
}

function Details({ entry, why }) {
  const service = entry.Service;
  if (service) {
    const notes = new Set(service.Checks.filter((each) => each.Notes && !isPlanned(each)).map((each) => each.Notes));
    return html`<${Causes} problem=${service} why=${why} />${[...notes].map((each) => html`<p class="detail">Notes: ${each}</p>`)}`;
  }
  return html`
    ${entry.Details.map((text) => html`<p class="detail"><${Linked} entry=${entry} text=${text} /></p>`)}
    ${entry.Kind === 'risk' && entry.Name === 'git' && html`<${GitCauses} />`}
    ${entry.Remedy && html`<dl class="cause"><dt>Remedy</dt><dd>${entry.Remedy}</dd></dl>`}`;
}

/** Machines that fail one after another have several incidents, which must not push other entries away. */
function Incidents({ entry, all }) {
  const nameOf = (incident) => (entry.Kind === 'risk' ? entry.Name : (incident.Machines[0] ?? incident.Services[0]));
  const lines = all.map((each) => html`<${Incident} key=${each.ID} incident=${each} name=${nameOf(each)} titled=${all.length > 1} />`);
  return all.length < 2 ? lines : html`
    <details class="incident">
      <summary>${count(all.length, 'incident')}, ${number(all.filter((each) => each.Acknowledged).length)} acknowledged</summary>
      ${lines}
    </details>`;
}

const isOf = (entry, rollout) => entry.Rollouts?.some((name) => isSame(name, rollout.Service));

function Entry({ entry, explains, notifications, rolling }) {
  const rollouts = rolling?.Rollouts.filter((each) => isOf(entry, each)) ?? [];
  const service = entry.Service;
  const incidents = notifications?.Incidents.filter((each) => entry.Incidents.includes(each.ID)) ?? [];
  const asks = explains && service && ['critical', 'degraded'].includes(entry.Status);
  const version = `${service?.Index} ${useSlowTick()}`;
  const why = useApi(asks && path`agent/why/${entry.Name}`, { version }).data;
  return html`
    <li class="card problem ${entry.Status}">
      <div class="line">
        <${Badge} status=${entry.Status} />
        <h2>
          ${service
            ? html`<${ServiceLink} name=${entry.Name} />${entry.Summary.slice(entry.Name.length)}`
            : html`<${Linked} entry=${entry} text=${entry.Summary} />`}
        </h2>
        ${entry.Silenced && html`<span class="tag">silenced</span>`}
        ${service
          ? html`<${Since} problem=${service} why=${why} incident=${incidents[0]} />`
          : html`<${Start} at=${entry.Since} exact=${entry.SinceExact} />`}
      </div>
      ${(entry.Kind !== 'rollout' || !rollouts.length) && html`<${Details} entry=${entry} why=${why} />`}
      ${rollouts.map((each) => html`<div key=${each.Service} class="rollout"><${Progress} rollout=${each} status=${rolling} /></div>`)}
      ${entry.Kind === 'absent' && html`<${Retire} machines=${entry.Machines.slice(0, MAX_BUTTONS)} />`}
      <${Incidents} entry=${entry} all=${incidents} />
    </li>`;
}

/** For the view of a service or machine: the entries of these kinds whose list `field` has its name. */
export function Related({ field, name, kinds }) {
  const entries = useLive().overview?.Report.Entries ?? [];
  return entries.filter((each) => kinds.includes(each.Kind) && each[field].some((it) => isSame(it, name))).map((entry) => html`
    <${Notice} status=${entry.Status}><b><${Linked} entry=${entry} text=${entry.Summary} /></b><${Details} entry=${entry} /><//>`);
}

export function Problems() {
  const { overview, asOf, error, hasLeader } = useLive();
  const [limit, more] = usePages(25);
  const notifications = useApi('notify/status', { every: 1000 }).data;
  const rolling = useRollouts();
  const report = overview?.Report;
  const entries = report?.Entries.slice(0, limit) ?? [];
  return html`
    <div class="headline">
      ${(report || error) && html`<${Icon} status=${error ? 'unknown' : report.Status} />`}
      <div>
        <${Title}>${report ? (error ? 'Last known: ' : '') + report.Headline.replace(/(\d) /g, '$1\u00a0') : error ? 'No data' : 'Loading…'}<//>
        ${overview?.Nodes.total > 0 && html`<p class="muted">
          ${hasLeader ? html`As of <${Time} at=${asOf} />` : 'Last known'} · <a href=${link('services')}>${number(overview.Services.passing)} of ${count(overview.Services.total, 'service')}</a>
          ${' '}and <a href=${link('machines')}>${number(overview.Nodes.passing)} of ${count(overview.Nodes.total, 'machine')}</a> healthy
          ${notifications?.Configured === false && ' · notifications are off'}
        </p>`}
      </div>
    </div>
    ${report?.Entries.length > 0 && html`
      <ol class="cards">
        ${entries.map((entry, i) => html`
          <${Entry} key="${entry.Kind} ${entry.Name}" entry=${entry} explains=${i < MAX_EXPLAINED} notifications=${notifications} rolling=${rolling} />`)}
      </ol>
      ${more(report.Entries.length)}
      ${report.Omitted > 0 && html`<p class="muted">Problems not shown here: ${number(report.Omitted)}. See Services and Machines.</p>`}`}
    <${Rollouts} status=${rolling && { ...rolling, Rollouts: rolling.Rollouts.filter((each) => !entries.some((entry) => isOf(entry, each))) }} />
    <${Silences} status=${notifications} />`;
}
