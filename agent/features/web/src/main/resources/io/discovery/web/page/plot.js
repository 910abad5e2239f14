// A plot over time that follows the width of its element and the colour scheme.

import uPlot from './vendor/uPlot.esm.js';
import { number, time } from './format.js';

const HEIGHT = 170;
const AXIS_TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short' });
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

const sheet = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: 'vendor/uPlot.min.css' });
await new Promise((done) => {
  sheet.onload = sheet.onerror = done;
  document.head.prepend(sheet);
});

const colour = (name) => () => getComputedStyle(document.documentElement).getPropertyValue(name);

/** Returns {show(data), destroy()}, or null if the view was closed while this module was loading. */
export function createPlot(element, labels) {
  if (!element) return null;
  const axis = { stroke: colour('--muted'), grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false } };
  const options = {
    width: element.clientWidth,
    height: HEIGHT,
    cursor: { sync: { key: 'activity' }, drag: { x: false }, y: false },
    scales: { y: { range: (_, __, max) => [0, Math.max(1, max * 1.1)] } },
    axes: [
      { ...axis, size: 28, space: 60, incrs: [60, 120, 300, 600, 1800, 3600, 7200], values: (_, ticks) => ticks.map((each) => AXIS_TIME.format(each * 1000)) },
      { ...axis, size: 40, values: (_, ticks) => ticks.map(COMPACT.format) },
    ],
    padding: [8, 16, 0, 0],
    series: [
      { label: 'Time', value: (_, at) => (at === null ? 'now' : time(at * 1000)) },
      ...labels.map((label, i) => ({
        label,
        stroke: colour(`--series-${i}`),
        fill: () => `${colour(`--series-${i}`)()}1a`,
        dash: i ? [5, 3] : undefined,
        width: 2,
        paths: uPlot.paths.stepped({ align: -1 }),
        points: { show: false },
        // Without a cursor the legend shows the newest value.
        value: (self, value) => number(value ?? self.data[i + 1]?.at(-1) ?? 0),
      })),
    ],
  };
  const plot = new uPlot(options, [[], ...labels.map(() => [])], element);
  const width = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT }));
  const scheme = matchMedia('(prefers-color-scheme: dark)');
  width.observe(element);
  scheme.onchange = () => plot.redraw();
  return {
    show: (data) => plot.setData(data),
    destroy() {
      width.disconnect();
      scheme.onchange = null;
      plot.destroy();
    },
  };
}
