// Rolling restarts: the progress of each service, the turns that are stuck, and the pauses.

import { html } from '../preact.js';
import { RollingAction, isSame } from '../actions.js';
import { path } from '../api.js';
import { Cells } from '../cells.js';
import { count, local } from '../format.js';
import { useApi } from '../live.js';
import { MachineLink, Notice, ServiceLink, Time } from '../widgets.js';

/**
 * @typedef {{Node: string, State: string, Reboot: boolean, Change?: boolean, Author: string, Reason: string, Since: string, Problem: string, Resources?: string[], Doubts?: string[]}} Turn
 * @typedef {{Service: string, Summary: string, Turns: Turn[], Done?: string[], NotBegun?: string[], Down?: string[], Failing?: string[]}} Rollout
 * @typedef {{Service: string, Author: string, Reason: string, Since: string}} Pause
 * @typedef {{Service: string, Author: string, Reason: string, Until: string}} Allowance
 * @typedef {{Rollouts: Rollout[], Pauses: Pause[], Allowances?: Allowance[]}} Status
 */

const MAX_TURNS = 5;

/** @param {{turn: Turn, service: string}} props */
const TurnLine = ({ turn, service }) => html`
  <div class="incident">
    <span>
      <${MachineLink} name=${turn.Node} />: ${turn.Reboot ? 'reboot' : turn.Change ? 'change' : 'restart'} ${turn.State === 'held' ? 'in progress' : turn.State}
      ${' '}since <${Time} at=${turn.Since} />, by ${turn.Author}${turn.Reason && ` (${turn.Reason})`}${turn.Problem && `: ${local(turn.Problem)}`}
      ${turn.Resources?.length ? ` Changed: ${turn.Resources.join(', ')}` : ''}
    </span>
    <${RollingAction} route=${path`release/${turn.Node}`} service=${service} label="Release" needs="Node"
      effect="The turn of ${turn.Node} ends. An instance that is down still counts against max_unavailable." />
  </div>`;

/**
 * A machine that is in several lists has the first state that is taken here. In the API, "held" means that a turn holds its slots.
 * @param {Rollout} rollout
 */
function groupsOf({ Turns: turns, Done: done = [], NotBegun: notBegun = [], Down: down = [], Failing: failing = [] }) {
  const seen = new Set();
  /** @type {(word: string, status: string, machines: string[]) => import('../cells.js').Group} */
  const take = (word, status, machines) => ({ word, status, machines: machines.filter((each) => !seen.has(each) && seen.add(each)).sort() });
  /** @param {string[]} states */
  const nodes = (...states) => turns.filter((turn) => states.includes(turn.State)).map((turn) => turn.Node);
  const open = [
    take('failed', 'critical', nodes('failed')),
    take('in turn', 'active', nodes('held')),
    take('down', 'critical', down),
    take('held', 'maintenance', nodes('waiting', 'pending')),
    take('failing', 'critical', failing),
  ];
  return [take('done', 'passing', done), ...open, take('not begun', 'idle', notBegun)];
}

/** @type {(of: {Service: string}, name?: string) => boolean} */
const concerns = (of, name) => !name || !of.Service || isSame(of.Service, name);

/** @param {Rollout} rollout */
function colourOf({ Turns: turns, Down: down = [], Failing: failing = [] }) {
  if (turns.some((turn) => turn.State === 'failed')) return 'critical';
  if (turns.length) return 'maintenance';
  return down.length + failing.length ? 'info' : 'passing';
}

/** @param {{rollout: Rollout, status: Status, notes?: unknown[]}} props */
export function Progress({ rollout, status, notes = [] }) {
  const { Service: service, Summary: summary, Turns: turns } = rollout;
  const paused = status.Pauses.some((each) => concerns(each, service));
  const holders = ['failed', 'held'].flatMap((state) => turns.filter((turn) => turn.State === state));
  const waiting = turns.filter((turn) => !holders.includes(turn));
  // What the others wait for repeats the lines of the holders.
  const [shown, folded] = holders.length ? [holders, waiting] : [waiting, []];
  /** @param {Turn[]} some */
  const lines = (some) => some.slice(0, MAX_TURNS).map((turn) => html`<${TurnLine} key=${turn.Node} turn=${turn} service=${service} />`);
  return html`
    <div class="incident">
      <b>Rollout of <${ServiceLink} name=${service} />: ${summary}</b>
      ${turns.some((turn) => turn.State === 'failed' && turn.Doubts?.length) && html`
        <${RollingAction} route="accept" service=${service} label="Accept" needs="Operator"
          effect="The change counts as intended, and the other machines make it, too." />`}
      ${!paused && html`<${RollingAction} route="pause" service=${service} label="Pause" needs="Operator"
        effect="No further healthy instance restarts. Turns in progress go on." />`}
    </div>
    ${rollout.Done && html`<${Cells} label="Machines of ${service}" groups=${groupsOf(rollout)} />`}
    ${lines(shown)}
    ${folded.length + notes.length > 0 && html`<details class="incident"><summary>Details${notes.length > 0 && `, and ${count(notes.length, 'warning')}`}</summary>${lines(folded)}${notes}</details>`}`;
}

/** @param {{pause: Pause}} props */
const Paused = ({ pause }) => html`
  <${Notice} status="maintenance">
    <div class="incident">
      <span>
        <b>Restarts of ${pause.Service || 'all services'} are paused</b> since <${Time} at=${pause.Since} />
        ${' '}by ${pause.Author}${pause.Reason && `: ${pause.Reason}`}
      </span>
      <${RollingAction} route="resume" service=${pause.Service} label="Resume" needs="Operator" effect="Waiting machines restart." />
    </div>
  <//>`;

/** @param {{allowance: Allowance}} props */
const Allowed = ({ allowance }) => html`
  <${Notice} status="maintenance">
    <div class="incident">
      <span>
        <b>An outage of ${allowance.Service || 'all services'} is allowed</b> until <${Time} at=${allowance.Until} />
        ${' '}by ${allowance.Author}${allowance.Reason && `: ${allowance.Reason}`}
      </span>
      <${RollingAction} route="resume" service=${allowance.Service} label="End" needs="Operator" effect="Turns follow max_unavailable again." />
    </div>
  <//>`;

/** @type {() => Status | undefined} */
export const useRollouts = () => useApi('rolling/status?stale', { every: 1000 }).data;

/** @param {{status?: Status, service?: string, node?: string, notes?: unknown[]}} props without a name, all are shown; `notes` are those of `why` */
export function Rollouts({ status, service, node, notes = [] }) {
  if (!status) return notes;
  if (node) {
    return status.Rollouts.flatMap((rollout) => rollout.Turns.filter((turn) => isSame(turn.Node, node)).map((turn) => html`
      <${Notice} status=${turn.State === 'failed' ? 'critical' : 'maintenance'}>
        <b>Rollout of <${ServiceLink} name=${rollout.Service} /></b><${TurnLine} turn=${turn} service=${rollout.Service} />
      <//>`));
  }
  return html`
    ${!status.Rollouts.some((each) => concerns(each, service) && each.Turns.length > 0) && notes}
    ${status.Pauses.filter((each) => concerns(each, service)).map((pause) => html`<${Paused} key=${pause.Service} pause=${pause} />`)}
    ${status.Allowances?.filter((each) => concerns(each, service)).map((each) => html`<${Allowed} key=${each.Service} allowance=${each} />`)}
    ${status.Rollouts.filter((each) => concerns(each, service)).map((rollout) => html`
      <${Notice} key=${rollout.Service} status=${colourOf(rollout)}>
        <${Progress} rollout=${rollout} status=${status} notes=${rollout.Turns.length ? notes : []} />
      <//>`)}`;
}
