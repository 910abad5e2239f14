// Keeps the page current with one blocking query: that of the open view, or else the overview.
// Each answer is a tick, at which useApi reads the view's other data again.

import { createContext, useContext, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { request } from './api.js';
import { announce, mayLongPoll } from './tabs.js';

// All reads are stale: the page is needed most when the cluster has no leader.
const OVERVIEW = 'overview?stale';

/** Longest time between two ticks, ms. Leader, incidents and ages change without an index. */
const WAIT = 10_000;

/** Shortest time between two polls, ms, however fast the catalog changes. */
const PAUSE = 400;
const SHORT_POLL = 1000;

/** The same for each machine, ms, because the server looks at all of them for an overview. */
const PAUSE_PER_MACHINE = 0.4;

/** Time until the poll, and until another read, is repeated after a failure, ms. */
const RETRY = 2000;
const READ_RETRY = 5000;

export const Live = createContext();

let state = { tick: 0, session: 0 };
let notify = () => {};
let watched = OVERVIEW;
let running;

function publish(change) {
  state = { ...state, ...change };
  notify(state);
}

const delay = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
const attempt = (target, signal) => request(target, { signal }).catch((error) => ({ error }));

async function poll(target, signal) {
  let index = 0;
  let published = 0;
  while (!signal.aborted) {
    const begun = performance.now();
    const long = mayLongPoll();
    const answer = await attempt(`${target}&index=${index}&wait=${long ? WAIT : 1}ms`, signal);
    if (long || answer.index !== index || begun - published > WAIT) {
      const overview = target === OVERVIEW ? answer : await attempt(OVERVIEW, signal);
      if (signal.aborted) return;
      published = begun;
      publish({ tick: state.tick + 1, watched: merged(target, answer), ...overviewState(overview) });
    }
    index = answer.index ?? 0;
    const pause = Math.max(long ? PAUSE : SHORT_POLL, PAUSE_PER_MACHINE * (state.overview?.Nodes.total ?? 0));
    await delay(answer.error ? RETRY : begun + pause - performance.now());
  }
}

/** What was read stays on the page while the agent is unreachable, but not once it is denied. */
const isTransient = (error) => error.status === 0 || error.status === 429 || error.status >= 500;

function merged(target, answer) {
  const keeps = answer.error && isTransient(answer.error) && state.watched?.target === target;
  return keeps && !state.watched.error ? state.watched : { target, ...answer };
}

function overviewState({ data, error, hasLeader }) {
  if (!error) return { overview: data, hasLeader, asOf: Date.now(), error: null };
  return isTransient(error) ? { error } : { error, overview: null };
}

/** Reads everything again now, such as after a change. */
export function refresh() {
  running?.abort();
  if (!document.hidden) {
    const mine = (running = new AbortController());
    // A view that replaces another changes the target twice in one task.
    queueMicrotask(() => poll(watched, mine.signal));
  }
}

/** Forgets what was read with the previous token. */
export function newSession() {
  publish({ session: state.session + 1, overview: null, watched: null, error: null });
  refresh();
}

/** The state for the context `Live`; used once, by the root component. */
export function useLiveState() {
  const [current, set] = useState(state);
  useLayoutEffect(() => {
    notify = set;
    const follow = () => {
      announce(!document.hidden, refresh);
      refresh();
    };
    document.addEventListener('visibilitychange', follow);
    follow();
  }, []);
  return current;
}

export const useLive = () => useContext(Live);

/** Makes a blocking query the tab's poll, and returns {data, error, loading}. One view at a time. */
export function useWatch(target) {
  useLayoutEffect(() => {
    watched = target;
    refresh();
    return () => {
      if (watched === target) watched = OVERVIEW;
      refresh();
    };
  }, [target]);
  const answer = useLive().watched;
  return answer?.target === target ? answer : { loading: true };
}

/** Reads a target with one request at a time, and at most once in `every` ms. */
function reader(target, { every = 0, accept }, set) {
  const abort = new AbortController();
  let busy = false;
  let again = false;
  async function read() {
    again = true;
    if (busy) return;
    busy = true;
    while (again && !abort.signal.aborted) {
      again = false;
      const answer = await request(target, { signal: abort.signal, accept }).catch((error) => ({ error }));
      if (abort.signal.aborted) return;
      const keeps = (old) => answer.error?.status === 0 && old.target === target && !old.error;
      set((old) => (keeps(old) ? old : { target, ...answer }));
      again ||= Boolean(answer.error) && isTransient(answer.error);
      if (answer.error || every) await delay(answer.error && again ? READ_RETRY : every);
    }
    busy = false;
  }
  return { read, stop: () => abort.abort() };
}

/**
 * Reads a target at each tick, and returns {data, error, loading}; a false target reads nothing.
 * With `version` it is read only when that value changes. With `keep` the data of the previous
 * target is returned until the new one has arrived.
 */
export function useApi(target, options = {}) {
  const { tick } = useLive();
  const [answer, set] = useState({});
  const current = useRef();
  useEffect(() => {
    current.current = target ? reader(target, options, set) : null;
    return current.current?.stop;
  }, [target]);
  // The first tick follows the first render at once, and is no reason to read again.
  const version = options.version ?? Math.max(1, tick);
  useEffect(() => void current.current?.read(), [target, version]);
  if (!target) return {};
  return answer.target === target || (options.keep && answer.target) ? answer : { loading: true };
}

/** Changes about every ten seconds while the page is live. Part of a `version` for texts with ages. */
export const useSlowTick = () => Math.floor((useLive().asOf ?? 0) / WAIT);
