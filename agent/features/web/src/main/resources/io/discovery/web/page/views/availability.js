// A service's healthy instances over time, with Puppet's changes. The graph consists of elements instead of the canvas
// of plot.js, because its steps lead to the timeline, also by keyboard.

import { html, useEffect, useRef, useState } from '../preact.js';
import { path, request } from '../api.js';
import { ZONE, count, duration, number, percent, time } from '../format.js';
import { useApi } from '../live.js';
import { link, setQuery } from '../router.js';
import { Choice, Unavailable } from '../widgets.js';

/**
 * @typedef {{Time: string, Healthy: number | null, Total: number}} Step
 * @typedef {{Time: string, Version: string, Nodes: string[], Runs: number, Failed: boolean}} Mark
 * @typedef {{Service: string, Until: string, Percent: number | null, UpSeconds: number, DegradedSeconds: number, DownSeconds: number, UnknownSeconds: number, Steps: Step[], Marks: Mark[], Gaps: import('../events.js').Gap[]}} Report
 * @typedef {Step & {from: number, until: number, mark?: Mark, hasGap: boolean}} Column
 */

const RANGES = { '1h': 'Hour', '': 'Day', '7d': 'Week', '30d': 'Month' };

/** On a phone, each step still has two pixels. */
const STEPS = 120;

const MINUTES_A_DAY = 1440;
const TICK_MINUTES = [1, 2, 5, 15, 30, 60, 180, 360, ...[1, 2, 7, 30, 365].map((days) => days * MINUTES_A_DAY)];
const MAX_TICKS = 5;
const TICK_TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short' });
const TICK_DATE = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });

/** @param {{from: number, until: number}} props */
function TimeAxis({ from, until }) {
  const minutes = TICK_MINUTES.find((each) => (until - from) / (each * 60_000) <= MAX_TICKS);
  if (!minutes) return null;
  const labels = [];
  const midnight = new Date(from).setHours(0, 0, 0, 0);
  // Counted in local time, which stays round across a change to or from summer time.
  for (let i = 1, at = midnight; at < until; at = new Date(midnight).setMinutes(i++ * minutes)) {
    const left = (100 * (at - from)) / (until - from);
    if (left > 2 && left < 96) labels.push(html`<span style=${{ left: `${left}%` }}>${(minutes < MINUTES_A_DAY ? TICK_TIME : TICK_DATE).format(at)}</span>`);
  }
  return html`<div class="times" aria-hidden="true">${labels}</div>`;
}

/** @type {(report: Report) => Column[]} */
const columnsOf = (report) => report.Steps.map((step, i) => {
  const from = Date.parse(step.Time);
  const until = Date.parse(report.Steps[i + 1]?.Time ?? report.Until);
  const hasGap = report.Gaps.some((gap) => Date.parse(gap.From) < until && Date.parse(gap.Until) > from);
  return { ...step, from, until, hasGap, mark: report.Marks.find((each) => Date.parse(each.Time) >= from && Date.parse(each.Time) < until) };
});

/** @param {Column} column */
function describe({ from, until, Healthy: healthy, Total: total, mark, hasGap }) {
  const health = healthy === null ? 'no record' : `${healthy < total ? 'at worst ' : ''}${number(healthy)} of ${number(total)} healthy`;
  const runs = mark && mark.Runs > mark.Nodes.length ? ` (${count(mark.Runs, 'run')})` : '';
  const puppet = mark ? `. Puppet ${mark.Failed ? 'failed on' : 'changed'} ${mark.Nodes.join(', ')}${runs}${mark.Version && `: ${mark.Version}`}` : '';
  return `${time(from)}, for ${duration(Math.max(1000, until - from))}: ${health}${hasGap && healthy !== null ? ', partly without a record' : ''}${puppet}`;
}

/** @param {{column: Column, top: number, chosen: boolean}} props */
function Bar({ column: { Healthy: healthy, Total: total, mark }, top, chosen }) {
  /** @type {(kind: string, instances: number) => unknown} */
  const part = (kind, instances) => instances > 0 && html`<i class=${kind} style=${{ height: `${(100 * instances) / top}%` }}></i>`;
  return html`
    <div class="bar ${healthy === null ? '' : 'known'} ${chosen ? 'chosen' : ''}">
      ${healthy ? [part('degraded', total - healthy), part('passing', healthy)] : healthy === 0 && part('critical', total || top)}
      ${mark && html`<b class="run ${mark.Failed ? 'critical' : 'active'}"></b>`}
    </div>`;
}

/** @param {{report: Report}} props */
function Graph({ report }) {
  const [chosen, choose] = useState(null);
  const columns = columnsOf(report);
  const last = columns.length - 1;
  const top = Math.max(1, ...columns.map((each) => each.Total ?? 0));
  /** @param {number} i */
  const within = (i) => Math.max(0, Math.min(last, i));
  const at = within(chosen ?? last);
  /** @param {string} when */
  const position = (when) => (100 * (Date.parse(when) - columns[0].from)) / (columns[last].until - columns[0].from);
  // With the step before, which may have the cause.
  const events = link('timeline', '', {
    service: report.Service,
    since: columns[within(at - 1)].Time,
    until: columns[at + 1]?.Time,
  });
  /** @param {PointerEvent & {currentTarget: HTMLElement}} event */
  function pointed({ currentTarget, clientX }) {
    const { left, width } = currentTarget.getBoundingClientRect();
    choose(Math.floor(((clientX - left) / width) * columns.length));
  }
  /** @param {KeyboardEvent} event */
  function pressed(event) {
    const changes = columns.flatMap((each, i) => (each.mark || each.Healthy !== columns[i - 1]?.Healthy ? [i] : []));
    const next = {
      ArrowLeft: at - 1, ArrowDown: at - 1, ArrowRight: at + 1, ArrowUp: at + 1, Home: 0, End: last,
      PageDown: changes.findLast((i) => i < at) ?? 0, PageUp: changes.find((i) => i > at) ?? last,
    }[event.key];
    if (event.key === 'Enter') location.hash = events;
    if (next === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    choose(next);
  }
  /** @param {PointerEvent} event a finger cannot hover, so its tap only selects */
  function released({ pointerType, button }) {
    if (pointerType === 'mouse' && button === 0) location.hash = events;
  }
  return html`
    <div class="graph">
      <div class="scale" aria-hidden="true"><span>${number(top)}</span><span>0</span></div>
      <div class="bars" tabindex="0" role="slider" aria-label="Healthy instances over time" aria-valuemin="0" aria-valuemax=${last}
        aria-valuenow=${at} aria-valuetext=${describe(columns[at])}
        onPointerMove=${pointed} onPointerDown=${pointed} onPointerUp=${released} onKeyDown=${pressed}>
        ${columns.map((column, i) => html`<${Bar} column=${column} top=${top} chosen=${chosen !== null && i === at} />`)}
        ${report.Gaps.map((gap) => html`<div class="unrecorded" style=${{ left: `${position(gap.From)}%`, right: `${100 - position(gap.Until)}%` }}></div>`)}
      </div>
      <${TimeAxis} from=${columns[0].from} until=${columns[last].until} />
    </div>
    <ul class="line legend muted small" aria-hidden="true">
      <li><i class="passing"></i> healthy</li><li><i class="degraded"></i> failed or out of service</li><li><i class="critical"></i> outage</li>
      <li><i></i> no record</li><li><b class="run active"></b> Puppet changed</li><li><b class="run critical"></b> Puppet failed</li>
    </ul>
    <p class="readout small"><a href=${events}>${describe(columns[at])}</a></p>`;
}

/** @param {{report: Report}} props */
function Figures({ report }) {
  if (report.Percent === null) return html`<p class="figures"><b>unknown</b> <span class="muted">Nothing is recorded for this time.</span></p>`;
  /** @param {number} seconds */
  const long = (seconds) => duration(1000 * seconds);
  const parts = [
    report.UnknownSeconds > 0 && `of the recorded ${long(report.UpSeconds + report.DownSeconds)}`,
    report.Percent < 100 ? `down for ${long(Math.max(1, report.DownSeconds))}` : 'no outage',
    report.DegradedSeconds > 0 && `degraded for ${long(report.DegradedSeconds)}`,
  ];
  return html`<p class="figures"><b>${percent(report.Percent)}</b> <span class="muted">${parts.filter(Boolean).join(' · ')}</span></p>`;
}

/** @param {{service: string, since?: string}} props */
export function Availability({ service, since }) {
  const answer = useApi(path`timeline/availability/${service}?stale&since=${since || '24h'}&steps=${STEPS}&zone=${ZONE}`, { every: 10_000, keep: true });
  const report = answer.data;
  return html`
    <section class="card availability">
      <div class="line">
        <h2>Availability</h2>
        ${report && html`<${Figures} report=${report} />`}
        <${Choice} label="Time range" options=${RANGES} value=${since} onChoose=${(/** @type {string} */ each) => setQuery({ since: each })} />
      </div>
      ${report ? report.Steps.length > 0 && html`<${Graph} report=${report} />` : html`<${Unavailable} of=${answer} />`}
    </section>`;
}

/** How long the list of services keeps a history, unless the service's status changes, ms. */
const HISTORY_AGE = 60_000;

/** @typedef {{data?: Report, error?: Error, status: string, at: number}} Answer */

/**
 * The last day of these services, by name. Each request reads a server's disk, so they are sent one after another.
 * @param {{Name: string, Status: string}[]} rows
 * @returns {Map<string, Answer>}
 */
export function useHistories(rows) {
  const [, redraw] = useState(0);
  const answers = useRef(new Map()).current;
  const wanted = useRef();
  wanted.current = rows;
  useEffect(() => {
    const abort = new AbortController();
    /** @param {{Name: string, Status: string}} row */
    const readAt = (row) => (answers.get(row.Name)?.status === row.Status ? answers.get(row.Name).at : 0);
    let drawn = 0;
    (async () => {
      while (!abort.signal.aborted) {
        const due = document.hidden ? [] : wanted.current.filter((/** @type {{Name: string, Status: string}} */ row) => Date.now() - readAt(row) > HISTORY_AGE);
        const [next] = due.sort((/** @type {any} */ a, /** @type {any} */ b) => readAt(a) - readAt(b));
        if (!next) {
          await new Promise((resolve) => setTimeout(resolve, 200));
          continue;
        }
        const answer = await request(path`timeline/availability/${next.Name}?stale&steps=24`, { signal: abort.signal }).catch((error) => ({ error }));
        answers.set(next.Name, { ...answer, status: next.Status, at: Date.now() });
        if (due.length === 1 || Date.now() - drawn > 500) {
          drawn = Date.now();
          redraw((/** @type {number} */ n) => n + 1);
        }
      }
    })();
    return () => abort.abort();
  }, []);
  return answers;
}

/** @param {{of?: Answer, unchecked: boolean}} props a service without a check was in DNS, but its health is not known */
export function History({ of, unchecked }) {
  const report = of?.data;
  if (!report) return of && html`<span class="muted" title=${of.error?.message}>unknown</span>`;
  /** @param {Column} column */
  const kind = ({ Healthy: healthy, Total: total }) => (healthy === null ? '' : healthy === 0 ? 'critical' : healthy < total ? 'degraded' : 'passing');
  return html`
    <span class="day-history ${unchecked ? 'outdated' : ''}">
      <span class="figure ${report.Percent === null ? 'muted' : ''}">${report.Percent === null ? 'unknown' : percent(report.Percent, 2)}</span>
      <span class="strip" aria-hidden="true">${columnsOf(report).map((each) => html`<i class=${kind(each)} title=${describe(each)}></i>`)}</span>
    </span>`;
}
