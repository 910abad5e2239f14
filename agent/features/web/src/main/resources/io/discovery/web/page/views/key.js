// One key: its value, who changed it last, and its editor.

import { html, useLayoutEffect, useMemo, useRef, useState } from '../preact.js';
import { useCaller } from '../actions.js';
import { path, request } from '../api.js';
import { RecentEvents } from '../events.js';
import { asHex, asJson, asText, count, fromBase64 } from '../format.js';
import { refresh, useApi, useWatch } from '../live.js';
import { link, setQuery } from '../router.js';
import { Ago, Choice, Facts, FormButton, MachineLink, Notice, Output, Pending, Table, Time, Title } from '../widgets.js';
import { Crumbs, isAddressable, lastSegment } from './folder.js';

/** Bytes of a hex dump until the user asks for all; half a megabyte takes seconds to lay out. */
const HEX_BYTES = 16_384;

/** Unsaved edits by key, so that a look at another view loses nothing. */
const drafts = new Map();
addEventListener('beforeunload', (event) => drafts.size && event.preventDefault());

/** The version of a key in an answer of /v1/kv. Index 0 stands for an absent key, as in compare-and-set. */
function versionOf({ data, text }) {
  const entry = data?.[0];
  const bytes = fromBase64(entry?.Value);
  // Flags have 64 bits, more than a JavaScript number keeps. Quotes inside the key are escaped.
  const flags = /[,{]"Flags":(\d+)/.exec(text)?.[1] ?? '0';
  return { index: entry?.ModifyIndex ?? 0, session: entry?.Session, flags, bytes, text: asText(bytes) };
}

/** A text field has only line feeds. Returns the line ending to restore, or null if there are several kinds. */
function lineEnding(text) {
  if (!text.includes('\r')) return '\n';
  return /\r(?!\n)|(^|[^\r])\n/.test(text) ? null : '\r\n';
}

function Value({ version: { bytes, text }, wanted }) {
  const [whole, showWhole] = useState(false);
  const json = useMemo(() => text && asJson(text), [text]);
  const forms = { text: text !== null && 'Text', json: json && 'JSON', hex: 'Hex' };
  const preferred = text === null ? 'hex' : json && /^\s*[[{]/.test(text) ? 'json' : 'text';
  const form = Object.hasOwn(forms, wanted) && forms[wanted] ? wanted : preferred;
  const hex = useMemo(() => form === 'hex' && asHex(whole ? bytes : bytes.subarray(0, HEX_BYTES)), [bytes, form, whole]);
  return html`
    <${Choice} label="Show the value as" options=${Object.fromEntries(Object.entries(forms).filter(([, label]) => label))}
      value=${form} onChoose=${(as) => setQuery({ as })} />
    <div class="value ${form}">
      ${bytes.length ? html`<${Output} label="Value">${{ text, json, hex }[form]}<//>` : html`<p class="muted">The value is empty.</p>`}
    </div>
    ${form === 'hex' && !whole && bytes.length > HEX_BYTES && html`<button onClick=${() => showWhole(true)}>Show all bytes</button>`}`;
}

/** Saves with compare-and-set. If the key has changed, both texts are shown and the user decides. */
function Editor({ name, current, onClose }) {
  const [draft, setDraft] = useState(drafts.get(name) ?? { base: current, text: current.text.replaceAll('\r', '') });
  const [{ busy, error, refusedFor }, setOutcome] = useState({});
  const field = useRef();
  useLayoutEffect(() => field.current.focus(), []);
  const newest = refusedFor?.index > current.index || refusedFor?.index === 0 ? refusedFor : current;
  const conflict = !busy && newest.index !== draft.base.index;

  function typed(event) {
    drafts.set(name, { ...draft, text: event.target.value });
    setDraft(drafts.get(name));
  }
  function close() {
    drafts.delete(name);
    onClose();
  }
  async function save(over) {
    if (busy) return;
    setOutcome({ busy: true });
    try {
      const body = draft.text.replaceAll('\n', lineEnding(draft.base.text));
      const saved = await request(path`kv/${name}?cas=${over.index}&flags=${over.flags}`, { method: 'PUT', body });
      if (saved.data) close();
      else setOutcome({ error: 'Not saved: the key has changed. Your text is still here.', refusedFor: versionOf(await request(path`kv/${name}`)) });
    } catch (failure) {
      setOutcome({ error: `Saving failed: ${failure.message}` });
    }
    refresh();
  }

  return html`
    ${conflict && html`
      <div class="conflict">
        <${Notice} role="alert">
          <b>Someone else has ${newest.index ? 'changed' : 'deleted'} this key since you began to edit.</b>
          ${' '}Your text is below${newest.index ? '; merge their change into it before you replace their version' : ''}.
        <//>
        ${newest.index > 0 && html`<h2>Their version</h2><${Output} label="Their version">${newest.text ?? asHex(newest.bytes.subarray(0, HEX_BYTES))}<//>`}
      </div>`}
    <label>Your text <textarea ref=${field} rows="14" spellcheck=${false} value=${draft.text} onInput=${typed}></textarea></label>
    ${error && html`<${Notice} status="critical" role="alert">${error}<//>`}
    <div class="buttons">
      <button class="primary" aria-disabled=${String(Boolean(busy))} onClick=${() => save(draft.base)}>Save</button>
      <button onClick=${close}>Discard my edit</button>
      ${conflict && html`<button onClick=${() => save(newest)}>${newest.index ? 'Replace their version' : 'Create it again'}</button>`}
    </div>`;
}

function Delete({ name, index }) {
  // The version that the user saw on opening the dialog, not the one at the confirmation.
  const seen = useRef(index);
  async function submit() {
    const deleted = await request(path`kv/${name}?cas=${seen.current}`, { method: 'DELETE' });
    if (!deleted.data) throw new Error('Not deleted: someone else has changed the key. Cancel, and look at it again.');
    refresh();
  }
  return html`<${FormButton} label="Delete" title="Delete ${name}" verb="Delete" submit=${submit} onOpen=${() => (seen.current = index)}>
    <p>This cannot be undone.</p>
  <//>`;
}

function Holder({ session }) {
  const info = useApi(path`session/info/${session}?stale`, { version: 0 });
  const holder = info.data?.[0];
  return html`
    ${holder ? html`<${MachineLink} name=${holder.Node} />${holder.Name && ` (${holder.Name})`}` : !info.loading && 'an unknown machine'}
    <div class="muted">session ${session}</div>`;
}

function LastChange({ name, version, git }) {
  const commit = git && !git.Edited && git.Versions[0];
  const audit = useApi(!commit && path`audit/key/${name}`, { version: version?.index });
  const { Time: at, Client, Via, TokenAccessor } = audit.data ?? {};
  const writer = commit
    ? [['Changed', html`<${Ago} at=${commit.Time} />`], ['By', commit.Author],
       ['Commit', html`<code>${commit.Commit.slice(0, 10)}</code> ${commit.Subject}`], ['File', `${commit.File} in the Git source ${git.Source}`]]
    : [['Changed', at && html`<${Ago} at=${at} />`], ['By', Client ?? (audit.error && `unknown: ${audit.error.message}`)],
       ['Through', Via], ['Token', TokenAccessor]];
  return html`<div class="card"><${Facts} rows=${[
    ...writer,
    ['Size', version && count(version.bytes.length, 'byte')],
    ['Index', version?.index],
    ['Flags', version?.flags !== '0' && version?.flags],
    ['Locked by', version?.session && html`<${Holder} session=${version.session} />`],
  ]} /></div>`;
}

const Commits = ({ git }) => html`
  <h2>Commits</h2>
  <${Table} label="Commits" rows=${git.Versions} id=${(each) => each.Commit} columns=${{
    Commit: (each) => html`<code>${each.Commit.slice(0, 10)}</code>`,
    Time: (each) => html`<${Time} at=${each.Time} />`,
    Author: (each) => each.Author,
    Subject: (each) => each.Subject,
  }} />`;

function Readable({ name, query }) {
  const answer = useWatch(path`kv/${name}?stale`);
  const version = useMemo(() => answer.data !== undefined && versionOf(answer), [answer.text]);
  const writes = useApi(path`agent/caller?key=${name}`, { version: 0 }).data?.Writes.Key;
  const sources = useApi('git/status?stale', { version: 0 }).data;
  const inGit = sources?.some((each) => name.startsWith(each.Prefix));
  const history = useApi(inGit && path`git/history/${name}?limit=10`, { version: version.index }).data;
  const git = history?.Versions.length > 0 && !history.Versions[0].Deleted && history;
  const [editing, setEditing] = useState(drafts.has(name) || Boolean(query.edit));
  if (!version) return html`<${Pending} of=${answer} />`;
  const editable = version.text !== null && lineEnding(version.text) !== null;
  function closed() {
    setEditing(false);
    setQuery({ edit: '' });
    document.querySelector('h1').focus();
  }
  const edits = editing && writes && (editable || drafts.has(name));
  return html`
    ${git && (git.Edited || edits) && html`<${Notice}>
      <b>${git.Edited ? 'This value differs from Git.' : 'This key comes from Git.'}</b>
      ${' '}Change ${git.Versions[0].File} in the source ${git.Source}; an edit here can be overwritten from there.
    <//>`}
    <div class="columns wide">
      <div>
        ${edits && html`<${Editor} name=${name} current=${version} onClose=${closed} />`}
        ${!edits && (version.index ? html`<${Value} version=${version} wanted=${query.as} />` : html`<p class="lead">There is no such key.</p>`)}
        ${!edits && writes && html`<div class="buttons">
          ${editable && html`<button onClick=${() => setEditing(true)}>${version.index ? 'Edit' : 'Create'}</button>`}
          ${version.index > 0 && html`<${Delete} name=${name} index=${version.index} />`}
          ${!editable && html`<span class="muted">A browser cannot edit this value without changing its bytes; use <code>discovery kv put</code>.</span>`}
        </div>`}
      </div>
      ${version.index > 0 && html`<div><${LastChange} name=${name} version=${version} git=${git} /></div>`}
    </div>
    ${git && html`<${Commits} git=${git} />`}`;
}

export function Key({ name, query }) {
  const caller = useCaller();
  let body = caller && html`<${Readable} name=${name} query=${query} />`;
  if (caller?.ValuesHidden) {
    body = html`<p class="lead">This port hides values; <code>ui_config.show_values</code> shows them.</p><${LastChange} name=${name} />`;
  }
  if (!isAddressable(name)) {
    body = html`<p class="lead">No URL can name a key with an empty, "." or ".." segment. <a href=${link('kv')}>Back to the top folder</a></p>`;
  }
  return html`
    <${Crumbs} name=${name} /><div class="line title"><${Title}>${lastSegment(name)}<//></div>
    ${body}
    <${RecentEvents} of=${{ key: name }} />`;
}
