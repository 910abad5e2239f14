// Maintenance, drain and acknowledgement. Each is offered only to a client that may do it.

import { createContext, html, useContext } from './preact.js';
import { path, request } from './api.js';
import { refresh, useApi } from './live.js';
import { Ago, FormButton } from './widgets.js';

/** The answer of /v1/agent/caller, once it has arrived. */
export const Caller = createContext();
export const useCaller = () => useContext(Caller);

const AUTHOR = 'discovery.author';
const ENDS = { '30m': '30 minutes', '1h': '1 hour', '2h': '2 hours', '8h': '8 hours', '24h': '24 hours', '168h': '7 days' };

async function put(target, fields) {
  if (fields.author) localStorage.setItem(AUTHOR, fields.author);
  await request(`${target}&${new URLSearchParams(fields)}`, { method: 'PUT' });
  refresh();
}

const Reason = () => html`
  <label>Reason <input name="reason" required maxlength="200" pattern=".*\\S.*" autocomplete="off" /></label>
  <label>Your name <input name="author" required maxlength="80" autocomplete="name" ref=${rememberedAuthor} /></label>`;

function rememberedAuthor(field) {
  if (field) field.value = localStorage.getItem(AUTHOR) ?? '';
}

const End = () => html`
  <label>Ends after
    <select name="for">
      ${Object.entries(ENDS).map(([value, text]) => html`<option value=${value}>${text}</option>`)}
      <option value="">Never: until someone ends it</option>
    </select>
  </label>`;

/** The agent of this page is asked directly, which also works without a leader. */
function endpoint(caller, kind, node, id) {
  if (node !== caller.Node) return path`operator/${kind}/${node}?service=${id}`;
  return id ? path`agent/service/${kind}/${id}?` : 'agent/maintenance?';
}

function Intervention({ target, active, name, label, title, effect, fields }) {
  if (active) {
    return html`<${FormButton} key="end" label="End ${name}" title="End ${name} of ${title}" verb="End ${name}"
      submit=${() => put(target, { enable: false })}>
      <p>Its checks and declared weights determine the answers of DNS and the API again.</p>
    <//>`;
  }
  return html`<${FormButton} key="start" label=${label} title="${label}: ${title}" verb="Start ${name}"
    submit=${(given) => put(target, { enable: true, ...fields, ...given })}>
    <p>${effect}</p>
    <${Reason} /><${End} />
  <//>`;
}

/** For an instance, or for the whole machine if there is no `service`. */
export function Interventions({ node, service, checks }) {
  const caller = useCaller();
  const hasAgent = checks.some((check) => check.CheckID === 'serfHealth');
  const asks = hasAgent && (caller?.Writes.Node || caller?.Writes.Service);
  const may = useApi(asks && path`agent/caller?node=${node}&service=${service?.Service ?? ''}`, { version: 0 });
  if (!may.data?.Writes[service ? 'Service' : 'Node']) return null;
  const id = service?.ID ?? '';
  const has = (type) => checks.some((check) => check.Type === type && check.ServiceID === id);
  const title = service ? `${id} on ${node}` : node;
  return html`
    <div class="buttons">
      <${Intervention} target=${endpoint(caller, 'maintenance', node, id)} active=${has('maintenance')}
        name="maintenance" label="Maintenance" title=${title}
        effect="${service ? 'This instance is' : 'All services of this machine are'} removed from DNS, and a critical check shows the reason." />
      ${service && html`<${Intervention} target=${endpoint(caller, 'weight', node, id)} active=${has('weight')}
        name="drain" label="Drain" title=${title} fields=${{ weight: 0 }}
        effect="This instance is removed from DNS and load balancers. Its checks stay as they are, and nobody is notified." />`}
    </div>`;
}

/** The state of an incident of /v1/notify/status; `name` is its service or one of its machines. */
export function Incident({ incident, name }) {
  const caller = useCaller();
  const given = incident.Acknowledged;
  if (given) {
    return html`<p class="incident">Acknowledged by <b>${given.Author}</b> at <${Ago} at=${given.Time} />: ${given.Reason}</p>`;
  }
  const told = incident.Contacts.join(', ') || 'nobody';
  return html`
    <div class="incident">
      <span>Not acknowledged. Last message for ${told}: <${Ago} at=${incident.Notified} /></span>
      ${caller?.Writes.Operator && html`<${FormButton} label="Acknowledge" title="Acknowledge: ${name}" verb="Acknowledge"
        submit=${(fields) => put(path`notify/ack/${name}?`, fields)}>
        <p>Reminders stop until the incident ends.</p>
        <${Reason} />
      <//>`}
    </div>`;
}

/** A button for `pause`, `resume` or `release/NODE` of /v1/rolling; an empty `service` stands for all. */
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
  const is = (other) => other.toLowerCase() === name.toLowerCase();
  return status?.Incidents.find((each) => (kind === 'node' ? each.Machines : each.Services).some(is));
}
