// Requests to the agent's HTTP API, the page's only source. Paths are relative to /v1/.

// Relative, so that a reverse proxy may serve page and API below any prefix.
const BASE = new URL('../v1/', document.baseURI);

/** The other datacenter that the page shows, or ''. Selecting one loads the page anew, so the data of two never mix. */
export const datacenter = new URLSearchParams(location.search).get('dc') ?? '';

/** Each datacenter has its own tokens, and must not get those of another. */
const LOCAL_TOKEN = 'discovery.token';
const TOKEN = datacenter ? `${LOCAL_TOKEN}.${datacenter}` : LOCAL_TOKEN;

/** The routes that the page's agent answers itself, and those of them that are also right for another datacenter. */
const LOCAL = /^agent\/|^catalog\/datacenters/;
const FOR_ANY_DATACENTER = /^(agent\/caller|agent\/why\/[^?]*|catalog\/datacenters)$/;

/** Longer than any long poll of the page, ms. An agent that is silent so long counts as unreachable. */
const TIMEOUT = 20_000;

/** A refusal by the agent; status 0: it did not answer. */
export class ApiError extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** The token stays in this tab, and is gone when the tab is closed. */
export const token = {
  get: () => sessionStorage.getItem(TOKEN) ?? '',
  set: (secret) => sessionStorage.setItem(TOKEN, secret),
};

/** A smaller difference between the clocks, ms, is within the precision of the header Date. */
const MIN_SKEW = 2000;
let skew = 0;

/** The time of the agent, ms. Ages would be wrong by the error of the browser's clock. */
export const now = () => Date.now() + skew;

function compareClocks(response) {
  const difference = Date.parse(response.headers.get('Date') ?? '') - Date.now();
  if (!Number.isNaN(difference)) skew = Math.abs(difference) < MIN_SKEW ? 0 : difference;
}

/** Tagged template that percent-encodes each value. */
export function path(parts, ...values) {
  return parts.reduce((all, part, i) => all + encodeURIComponent(values[i - 1]) + part);
}

/**
 * Resolves to {data, text, index, hasLeader}; data is null if the object does not exist.
 * `accept` lists further statuses whose body is JSON.
 * @param {string} target
 * @param {{method?: string, body?: BodyInit, signal?: AbortSignal, accept?: number[]}} options
 */
export async function request(target, { method = 'GET', body, signal, accept = [] } = {}) {
  const local = LOCAL.test(target);
  // The answer would be about a machine of the same name in the agent's datacenter.
  if (datacenter && local && !FOR_ANY_DATACENTER.test(target)) throw new ApiError(400, `Only the page of an agent in ${datacenter} shows this.`);
  const url = new URL(target, BASE);
  if (datacenter) url.search += (url.search ? '&' : '') + path`dc=${datacenter}`;
  const secret = sessionStorage.getItem(local ? LOCAL_TOKEN : TOKEN);
  const headers = secret ? { 'X-Consul-Token': secret } : {};
  const abort = new AbortController();
  const cancel = () => abort.abort();
  const timer = setTimeout(cancel, TIMEOUT);
  signal?.addEventListener('abort', cancel);
  let response;
  let text;
  try {
    // A redirect means that the agent has cleaned the path, which then names another object.
    const options = { method, body, headers, signal: abort.signal, cache: 'no-store', redirect: 'error' };
    response = await fetch(url, options);
    compareClocks(response);
    text = await response.text();
  } catch {
    throw new ApiError(0, 'The agent does not answer.');
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', cancel);
  }
  // The agent's own refusals are plain text.
  if (response.status >= 500 && response.headers.get('Content-Type')?.startsWith('text/html')) {
    throw new ApiError(0, `The agent does not answer the proxy (status ${response.status}).`);
  }
  const absent = response.status === 404 && text === '';
  if (!response.ok && !absent && !accept.includes(response.status)) {
    throw new ApiError(response.status, text || `The agent answered with status ${response.status}.`);
  }
  return {
    data: text === '' ? null : parse(text),
    text,
    index: Number(response.headers.get('X-Consul-Index')),
    hasLeader: response.headers.get('X-Consul-Knownleader') !== 'false',
  };
}

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    // Such as the login page of a proxy.
    throw new ApiError(502, `The answer is not JSON: ${text.slice(0, 200)}`);
  }
}
