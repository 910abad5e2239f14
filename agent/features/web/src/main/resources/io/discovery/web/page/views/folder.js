// A folder of the key/value store, or the keys below it whose paths contain the search words.

import { html, useMemo } from '../preact.js';
import { useCaller } from '../actions.js';
import { path } from '../api.js';
import { useApi, useWatch } from '../live.js';
import { link } from '../router.js';
import { Filter, FormButton, Pending, Title, usePages } from '../widgets.js';

/** Browsers and the agent remove empty, `.` and `..` segments from a URL, which then names another key. */
export const isAddressable = (key) => !/^\/|\/\/|(^|\/)\.\.?(\/|$)/.test(key);

/** The folders above a key or folder. */
export function Crumbs({ name }) {
  const above = name.match(/[^/]*\/(?=.)/gs) ?? [];
  return html`
    <nav class="kind" aria-label="Folders">
      <a href=${link('kv')}>Key/value</a>
      ${above.map((each, i) => html` / <a href=${link('kv', above.slice(0, i + 1).join(''))}>${each.slice(0, -1)}</a>`)}
    </nav>`;
}

export const lastSegment = (name) => /[^/]*\/?$/.exec(name)[0];

function NewKey({ folder }) {
  function create({ name }) {
    if (!isAddressable(folder + name) || name.endsWith('/')) {
      throw new Error('A key cannot end with a slash, or have an empty, "." or ".." segment.');
    }
    location.hash = link('kv', folder + name, { edit: 'true' });
  }
  return html`
    <${FormButton} label="New key" title="New key in ${folder || 'the top folder'}" verb="Continue" submit=${create}>
      <label>Name; slashes make folders <input name="name" required autocomplete="off" spellcheck=${false} /></label>
    <//>`;
}

export function Folder({ name, query }) {
  const words = query.q?.trim().toLowerCase() ?? '';
  const children = useWatch(path`kv/${name}?keys&separator=/&stale`);
  const below = useApi(words && path`kv/${name}?keys&stale`, { version: children.index ?? 0, every: 2000 });
  const source = words ? below : children;
  const keys = useMemo(() => {
    const all = source.data ?? [];
    if (!words) return [...all.filter((key) => key.endsWith('/')), ...all.filter((key) => !key.endsWith('/'))];
    const wanted = words.split(/\s+/);
    return all.filter((key) => wanted.every((word) => key.toLowerCase().includes(word)));
  }, [source.data, words]);
  const [limit, more] = usePages(200);
  const caller = useCaller();
  const loaded = source.data !== undefined;
  // A key that ends in a slash is listed in the folder of its own name.
  const isFolder = (key) => key.endsWith('/') && key !== name;
  return html`
    ${name && html`<${Crumbs} name=${name} />`}
    <div class="line title">
      <${Title}>${lastSegment(name) || 'Key/value'}<//>
      <${Filter} label="Search all paths below" value=${query.q} found=${loaded ? keys.length : undefined} />
      ${caller?.Writes.Key && html`<${NewKey} folder=${name} />`}
    </div>
    ${!loaded && html`<${Pending} of=${source} />`}
    ${loaded && !keys.length && html`<p class="lead">${words ? 'No path has these words.' : 'No keys here.'}</p>`}
    ${keys.length > 0 && html`
      <ul class="card keys">
        ${keys.slice(0, limit).map((key) => html`
          <li key=${key}>
            <a class=${isFolder(key) ? 'folder' : ''} href=${link('kv', key, key === name ? { as: 'text' } : {})}>
              ${words || key === name ? key : key.slice(name.length)}
            </a>
          </li>`)}
      </ul>`}
    ${more(keys.length)}`;
}
