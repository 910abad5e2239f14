// What an operator can do about a problem. Each action is offered only to a client that may do it.

import { createContext, html, useContext } from './preact.js';
import { path, request } from './api.js';
import { local } from './format.js';
import { refresh, useApi, useLive } from './live.js';
import { Ago, FormButton, Notice, Time } from './widgets.js';

/** The answer of /v1/agent/caller, once it has arrived. */
export const Caller = createContext();
export const useCaller = () => useContext(Caller);

const AUTHOR = 'discovery.author';
const ENDS = { '30m': '30 minutes', '1h': '1 hour', '2h': '2 hours', '8h': '8 hours', '24h': '24 hours', '168h': '7 days' };

async function put(target, fields) {
  if (fields.author) localStorage.setItem(AUTHOR, fields.author);
  const given = Object.entries(fields).filter(([, value]) => value !== '');
  await request(`${target}&${new URLSearchParams(given)}`, { method: 'PUT' });
  refresh();
}

async function remove(target) {
  await request(target, { method: 'DELETE' });
  refresh();
}

export const isSame = (a, b) => a.toLowerCase() === b.toLowerCase();

const Author = () => html`
  <label>Your name <input name="author" required maxlength="80" autocomplete="name" ref=${rememberedAuthor} /></label>`;

const Reason = () => html`
  <label>Reason <input name="reason" required maxlength="200" pattern=".*\\S.*" autocomplete="off" /></label>
  <${Author} />`;

function rememberedAuthor(field) {
  if (field) field.value = localStorage.getItem(AUTHOR) ?? '';
}

/** `first` is the value that is selected at first; `never` labels the choice of no end, if there is one. */
const End = ({ first, never }) => html`
  <label>Ends after
    <select name="for">
      ${Object.entries(never ? { ...ENDS, '': never } : ENDS).map(([value, text]) => html`
        <option value=${value} defaultSelected=${value === first}>${text}</option>`)}
    </select>
  </label>`;

/** The agent of this page is asked directly, which also works without a leader. */
function endpoint(caller, kind, node, id) {
  if (node !== caller.Node) return path`operator/${kind}/${node}?service=${id}`;
  return id ? path`agent/service/${kind}/${id}?` : 'agent/maintenance?';
}

/** The warning of `discovery maint` and `drain`. An empty `id` stands for all instances on the machine. */
function LastInstance({ name, node, id }) {
  const { data, error } = useApi(path`overview/instances?stale&node=${node}&service=${name}`, { version: 0 });
  if (error) return html`<${Notice} status="unknown">It is unknown whether ${name} has other healthy instances.<//>`;
  const last = data?.some((each) => each.Healthy && (id ? each.ID === id && each.HealthyOthers === 0 : each.HealthyElsewhere === 0));
  return last && html`<${Notice} role="alert"><b>This removes the last healthy instance of ${name}.</b><//>`;
}

function Delayed() {
  const { hasLeader, error } = useLive();
  return (error || hasLeader === false) && html`<${Notice}>Clients see this change only when the servers accept changes again.<//>`;
}

function Intervention({ target, active, name, label, title, effect, fields, instances, remaining }) {
  if (active) {
    return html`<${FormButton} key="end" label="End ${name}" title="End ${name} of ${title}" verb="End ${name}"
      submit=${() => put(target, { enable: false })}>
      ${remaining.length === 0 && html`<p>Its checks and declared weights determine the answers of DNS and the API again.</p>`}
      ${remaining.map((check) => html`
        <${Notice}>The ${check.ServiceID ? 'service' : 'machine'} still has a drain or maintenance: ${local(check.Output || check.Notes)}<//>`)}
      <${Delayed} />
    <//>`;
  }
  return html`<${FormButton} key="start" label=${label} title="${label}: ${title}" verb="Start ${name}"
    submit=${(given) => put(target, { enable: true, ...fields, ...given })}>
    <p>${effect}</p>
    ${instances.names.map((each) => html`<${LastInstance} key=${each} name=${each} node=${instances.node} id=${instances.id} />`)}
    <${Delayed} /><${Reason} /><${End} first="30m" never="Never: until someone ends it" />
  <//>`;
}

/** For an instance, or without a `service` for the whole machine, whose services have these `names`. */
export function Interventions({ node, service, names, checks }) {
  const caller = useCaller();
  const hasAgent = checks.some((check) => check.CheckID === 'serfHealth');
  const asks = hasAgent && (caller?.Writes.Node || caller?.Writes.Service);
  const may = useApi(asks && path`agent/caller?node=${node}&service=${service?.Service ?? ''}`, { version: 0 });
  if (!may.data?.Writes[service ? 'Service' : 'Node']) return null;
  const id = service?.ID ?? '';
  const has = (type) => checks.some((check) => check.Type === type && check.ServiceID === id);
  const instances = { node, id, names: service ? [service.Service] : names };
  const besides = (type) => checks.filter((check) =>
    id && ['maintenance', 'weight'].includes(check.Type) && !(check.Type === type && check.ServiceID === id));
  const title = service ? `${id} on ${node}` : node;
  return html`
    <div class="buttons">
      <${Intervention} target=${endpoint(caller, 'maintenance', node, id)} active=${has('maintenance')}
        name="maintenance" label="Maintenance" title=${title} instances=${instances} remaining=${besides('maintenance')}
        effect="${service ? 'This instance is' : 'All services of this machine are'} removed from DNS, and a critical check shows the reason." />
      ${service && html`<${Intervention} target=${endpoint(caller, 'weight', node, id)} active=${has('weight')}
        name="drain" label="Drain" title=${title} fields=${{ weight: 0 }} instances=${instances} remaining=${besides('weight')}
        effect="This instance is removed from DNS and load balancers. Its checks stay as they are, and nobody is notified." />`}
    </div>`;
}

function Delivery({ incident: { Contacts: contacts, Undelivered: undelivered = [], Notified: at } }) {
  const reached = contacts.filter((each) => !undelivered.includes(each));
  return html`
    ${contacts.length === 0 && ' No message was sent: it has no contacts.'}
    ${reached.length > 0 && html` Last message to ${reached.join(', ')}: <${Ago} at=${at} />.`}
    ${undelivered.length > 0 && html` <b>The last message has not reached ${undelivered.join(', ')}.</b>`}`;
}

/** The state of an incident of /v1/notify/status; `name` is its service or one of its machines. */
export function Incident({ incident, name, titled }) {
  const may = useCaller()?.Writes.Operator;
  const given = incident.Acknowledged;
  const title = titled && html`<b>${incident.Summary}.</b> `;
  if (given) {
    return html`
      <div class="incident">
        <span>
          ${title}Acknowledged by <b>${given.Author}</b> at <${Ago} at=${given.Time} />
          ${given.Until && html` until <${Time} at=${given.Until} />`}: ${given.Reason}
        </span>
        ${may && html`<${FormButton} key="withdraw" label="Withdraw" title="Withdraw the acknowledgement: ${name}" verb="Withdraw"
          submit=${() => remove(path`notify/ack/${name}`)}><p>Reminders are sent again.</p><//>`}
      </div>`;
  }
  return html`
    <div class="incident">
      <span>${title}Not acknowledged.<${Delivery} incident=${incident} /></span>
      ${may && html`<${FormButton} key="give" label="Acknowledge" title="Acknowledge: ${name}" verb="Acknowledge"
        submit=${(fields) => put(path`notify/ack/${name}?`, fields)}>
        <p>Reminders stop. If the failure gets worse, a message is sent and the acknowledgement ends.</p>
        <${Reason} /><${End} first="" never="The end of the incident" />
      <//>`}
    </div>`;
}

/** `kind` is "service" or "node". */
export function Silence({ kind, name }) {
  const submit = ({ from, ...fields }) =>
    put(path`notify/silence/${kind}/${name}?`, { ...fields, from: from && new Date(from).toISOString() });
  return useCaller()?.Writes.Operator && html`
    <${FormButton} label="Silence" title="Silence: ${name}" verb="Start silence" submit=${submit}>
      <p>Its failures cause no messages. DNS does not change, and this page still shows them.</p>
      <${Reason} />
      <label>Begins (empty: now) <input name="from" type="datetime-local" /></label>
      <${End} first="2h" />
    <//>`;
}

/** The present and future silences of /v1/notify/status. */
export function Silences({ status }) {
  const may = useCaller()?.Writes.Operator;
  return status?.Silences?.map((each) => html`
    <${Notice} key="${each.Kind} ${each.Name} ${each.From}" status="maintenance">
      <div class="incident">
        <span>
          <b>${each.Kind === 'node' ? 'Machine' : 'Service'} ${each.Name} ${each.Active ? 'is' : 'will be'} silenced</b>
          ${!each.Active && html` from <${Time} at=${each.From} />`} until <${Time} at=${each.Until} /> by ${each.Author}: ${each.Reason}
        </span>
        ${may && html`<${FormButton} label="End silence" title="End silence: ${each.Name}" verb="End silence"
          submit=${() => remove(path`notify/silence/${each.Kind}/${each.Name}`)}>
          <p>All silences of ${each.Name} end, also future ones.</p>
        <//>`}
      </div>
    <//>`);
}

/** A button for each of these absent machines. */
export function Retire({ machines }) {
  return useCaller()?.Writes.Operator && machines.length > 0 && html`
    <div class="buttons retire">
      ${machines.map((name) => html`
        <${FormButton} key=${name} label="Retire ${name}" title="Retire: ${name}" verb="Retire"
          submit=${(fields) => put(path`expected/retire/${name}?`, fields)}>
          <p>
            Its instances are no longer expected, and leave the lists that Puppet and templates write.
            ${' '}A service without other instances is forgotten. If the machine starts again, they return.
          </p>
          <${Author} />
        <//>`)}
    </div>`;
}

/** A button for `pause`, `resume`, `accept` or `release/NODE` of /v1/rolling; an empty `service` stands for all. */
export function RollingAction({ route, service, label, effect, needs }) {
  return useCaller()?.Writes[needs] && html`
    <${FormButton} label=${label} title="${label}: ${service || 'all services'}" verb=${label}
      submit=${(fields) => put(`rolling/${route}?${path`service=${service}`}`, fields)}>
      <p>${effect}</p>
      <${Reason} />
    <//>`;
}

/** The open incident of a service or machine among those of /v1/notify/status. */
export function incidentOf(status, kind, name) {
  return status?.Incidents.find((each) => (kind === 'node' ? each.Machines : each.Services).some((it) => isSame(it, name)));
}
