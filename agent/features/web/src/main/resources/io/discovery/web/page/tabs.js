// Browsers open six connections to a host, for all tabs together. Hidden tabs hold none. Of the
// visible ones, those that came last hold a long poll, and the others ask once a second.

/** Leaves half of the connections for all other requests. */
const MAX_LONG_POLLS = 3;

const channel = new BroadcastChannel('discovery.polls');
const self = Math.random();
const newer = new Set();
let displaced = () => {};

channel.onmessage = ({ data }) => {
  const before = mayLongPoll();
  if (data.visible) newer.add(data.tab);
  else newer.delete(data.tab);
  if (before && !mayLongPoll()) displaced();
};

export function mayLongPoll() {
  return newer.size < MAX_LONG_POLLS;
}

/** Tells the other tabs whether this one polls. `onDisplaced` runs when it must end its long poll. */
export function announce(visible, onDisplaced) {
  displaced = onDisplaced;
  newer.clear();
  channel.postMessage({ tab: self, visible });
}
