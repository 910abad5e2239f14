// Each view is a URL: #/section/name?parameters.

import { useLayoutEffect, useState } from './preact.js';

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function current() {
  const [, section = '', name = '', query = ''] = /^#\/?([^/?]*)\/?([^?]*)\??(.*)/s.exec(location.hash) ?? [];
  return { section, name: decode(name), query: Object.fromEntries(new URLSearchParams(query)) };
}

export function link(section, name = '', query = {}) {
  const given = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  const encoded = name.split('/').map(encodeURIComponent).join('/');
  return `#/${section}${name ? `/${encoded}` : ''}${given ? `?${given}` : ''}`;
}

/** Changes parameters of the open view, without an entry in the browser's history. */
export function setQuery(change) {
  const { section, name, query } = current();
  location.replace(link(section, name, { ...query, ...change }));
}

export function useRoute() {
  const [route, set] = useState(current);
  useLayoutEffect(() => addEventListener('hashchange', () => set(current())), []);
  return route;
}
