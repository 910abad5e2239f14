// Numbers, times and values as text.

const NUMBER = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });
const TIME = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const DATE_TIME = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
const DAY = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full' });

export const number = (value) => NUMBER.format(value);
export const count = (n, noun) => `${number(n)} ${noun}${n === 1 ? '' : 's'}`;

/** In the browser's time zone; with the date unless it is today. */
export function time(when) {
  const date = new Date(when);
  return (date.toDateString() === new Date().toDateString() ? TIME : DATE_TIME).format(date);
}

/** Two times; the second is marked as today's if the first has a date. */
export function span(from, until) {
  const today = day(until) === day(Date.now()) && day(from) !== day(until);
  return `${time(from)} to ${today ? 'today, ' : ''}${time(until)}`;
}

export const clock = (when) => TIME.format(new Date(when));
export const day = (when) => DAY.format(new Date(when));

/**
 * A sentence of the agent, with its times in the browser's zone like all others.
 * @type {(text: string) => string}
 */
export const local = (text) =>
  text.replace(/(?<![^\s(])\d{4}-\d\d-\d\dT[\d:.]+Z(?=[.,:;)]*(\s|$))/g, (when) => (Number.isNaN(Date.parse(when)) ? when : time(when)));

function zone() {
  const name = TIME.resolvedOptions().timeZone;
  if (name && name !== 'Etc/Unknown') return name;
  // A browser that has no name for its zone still has an offset.
  const minutes = -new Date().getTimezoneOffset();
  return minutes ? (minutes < 0 ? '-' : '+') + new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16) : 'UTC';
}

/** The agent reads times such as 03:00 in this zone. */
export const ZONE = zone();

/** Rounded down, so that only a time without any outage has 100 %. A column of them has fixed `digits`. */
export function percent(value, digits) {
  const scale = 10 ** (digits ?? 3);
  const shown = Math.floor(value * scale + 1e-6) / scale;
  return `${digits ? shown.toFixed(digits) : shown}\u00a0%`;
}

export function duration(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (seconds < 60) return `${seconds} s`;
  if (minutes < 60) return `${minutes} min`;
  return hours < 48 ? `${hours} h ${minutes % 60} min` : `${Math.floor(hours / 24)} days`;
}

export const hostPort = (host, port) => (port ? `${host.includes(':') ? `[${host}]` : host}:${port}` : host);

export const fromBase64 = (text) => Uint8Array.from(atob(text ?? ''), (each) => each.charCodeAt(0));

/** Null if the bytes are not UTF-8 text. */
export function asText(bytes) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}

/** Deeper levels are not indented further, so that the result stays about as long as the value. */
const MAX_INDENT = 32;

/** Indented, or null if it is not JSON. Works on tokens, because parsing would round large numbers. */
export function asJson(text) {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, MAX_INDENT))}`;
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') return depth++, token + line();
    if (token === '}' || token === ']') return depth--, line() + token;
    if (token === ',') return token + line();
    if (token === ':') return ': ';
    return token[0] === '"' ? token : token.replace(/\s/g, '');
  });
}

/** As `hexdump -C` prints it. */
export function asHex(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += 16) {
    const row = [...bytes.subarray(at, at + 16)];
    const digits = row.map((byte, i) => (i === 8 ? ' ' : '') + byte.toString(16).padStart(2, '0')).join(' ');
    const letters = row.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    lines.push(`${at.toString(16).padStart(8, '0')}  ${digits.padEnd(48)}  |${letters}|`);
  }
  return lines.join('\n');
}
