// Checks with their history, and the explanations of /v1/agent/why.

import { html } from './preact.js';
import { path } from './api.js';
import { count, local, time } from './format.js';
import { useApi, useSlowTick } from './live.js';
import { Badge, Icon, Output, Time, rank } from './widgets.js';

/** Types of the checks that stand for a decision instead of a measurement. */
const PLANNED = ['maintenance', 'weight', 'announce'];

export const isPlanned = (check) => PLANNED.includes(check.Type);
/** In /v1/overview, such a check stands for an instance whose machine has left the catalog. */
export const isAbsence = (check) => check.CheckID === '_absent';
export const checkStatus = (check) => (isPlanned(check) ? 'maintenance' : check.Status);

/**
 * The agent's rows for the instances of a service or machine. Returns a function that finds the row
 * of an instance. That is undefined until it has arrived, and unknown if an older server has none.
 */
export function useInstances({ node = '', service = '' }) {
  const { data, error } = useApi(path`overview/instances?stale&node=${node}&service=${service}`);
  const rows = new Map(data?.map((each) => [idOf(each.Node, each.ID), each]));
  return (machine, id) => (error ? { Status: 'unknown' } : rows.get(idOf(machine, id)));
}

export const idOf = (node, id) => `${node.toLowerCase()}\t${id}`;

/** DNS answers an instance without a check, but its health is not known. */
export const Health = ({ status, unchecked, children }) =>
  (status === 'passing' && unchecked ? html`<${Badge} status="unknown">No check<//>` : html`<${Badge} status=${status}>${children}<//>`);

export const causeOf = (explained) => explained?.Steps.find((step) => step.Finding === 'stops');

/** The step that stops an instance, with its remedy, in the words of `discovery why`. */
export const Cause = ({ step }) => html`
  <dl class="cause">
    <dt>Cause</dt><dd class="cause-text">${local(step.Text)}</dd>
    ${step.Mend && html`<dt>Remedy</dt><dd>${step.Mend}</dd>`}
  </dl>`;

const FINDINGS = { fine: ['passing', 'ok'], note: ['warning', 'note'], stops: ['critical', 'stop'] };

/** The steps from the definition file to the answer. */
export function Chain({ explained }) {
  const cause = causeOf(explained);
  return html`
    <ol class="chain ${cause?.Link === 'node' ? 'outdated' : ''}" aria-label="Steps from the definition to the answer">
      ${explained.Steps.map((step) => {
        const [status, word] = FINDINGS[step.Finding] ?? FINDINGS.note;
        const remedy = step !== cause && step.Mend ? `; ${step.Mend}` : '';
        return html`<li>
          <${Icon} status=${status} /><span class="link"><span class="unseen">${word}: </span>${step.Link}</span>
          <span>${step === cause ? 'the cause above' : local(step.Text) + remedy}</span>
        </li>`;
      })}
    </ol>`;
}

function History({ check }) {
  const version = `${check.ModifyIndex} ${useSlowTick()}`;
  const { data } = useApi(path`agent/check/${check.CheckID}/history?node=${check.Node}`, { version });
  if (!data?.length) return null;
  const results = [...data].sort((a, b) => Date.parse(a.Time) - Date.parse(b.Time));
  const passed = results.filter((each) => each.Status === 'passing').length;
  return html`
    <details class="history">
      <summary>
        <span class="strip" aria-hidden="true">
          ${results.map((each) => html`<i class=${each.Status} title="${time(each.Time)} ${each.Status}"></i>`)}
        </span>
        <span class="caption">
          ${passed} of ${count(results.length, 'result')} passing since ${time(results[0].Time)}${results.at(-1).Flapping && ', flapping'}
        </span>
      </summary>
      <ol reversed>
        ${results.toReversed().map((each) => html`
          <li><${Time} at=${each.Time} /> <${Badge} status=${each.Status}>${each.Status}<//> <code>${each.Output}</code></li>`)}
      </ol>
    </details>`;
}

/** `hasAgent`: whether an agent of the checks' machine can be asked for their history. */
export function Checks({ checks, hasAgent }) {
  const sorted = checks.toSorted((a, b) => rank(checkStatus(a)) - rank(checkStatus(b)));
  // Nobody has run the checks of a machine since its agent has failed.
  const outdated = checks.some((each) => each.CheckID === 'serfHealth' && each.Status === 'critical');
  const word = (check) => (outdated && check.CheckID !== 'serfHealth' ? `was ${check.Status}` : check.Status);
  return html`
    <ul class="checks ${outdated ? 'outdated' : ''}">
      ${sorted.map((check) => html`
        <li key=${check.CheckID}>
          <div class="line">
            <${Badge} status=${checkStatus(check)}>${isPlanned(check) ? check.Type : word(check)}<//>
            <b>${check.Name || check.CheckID}</b>
            <span class="muted">${isPlanned(check) ? '' : [check.Type, check.CheckID].filter(Boolean).join(' · ')}</span>
          </div>
          ${check.Notes && html`<p>${check.Notes}</p>`}
          ${check.Output && html`<${Output} label="Output of ${check.Name || check.CheckID}">${(isPlanned(check) ? local(check.Output) : check.Output).trimEnd()}<//>`}
          ${hasAgent && !isPlanned(check) && check.CheckID !== 'serfHealth' && html`<${History} check=${check} />`}
        </li>`)}
    </ul>`;
}

export const hasLiveAgent = (checks) => checks.some((each) => each.CheckID === 'serfHealth' && each.Status === 'passing');
