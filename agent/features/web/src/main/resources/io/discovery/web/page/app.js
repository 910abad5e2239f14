// The frame of the page: navigation, connection state and the open view.

import { html, render, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from './preact.js';
import { Caller, isSame } from './actions.js';
import { datacenter, token } from './api.js';
import { Datacenters } from './datacenters.js';
import { Live, newSession, useApi, useLive, useLiveState } from './live.js';
import { link, useRoute } from './router.js';
import { Search, hasShortcut } from './search.js';
import { Cluster } from './views/cluster.js';
import { Key } from './views/key.js';
import { Folder } from './views/folder.js';
import { Machines, Services } from './views/lists.js';
import { Machine } from './views/machine.js';
import { Problems, urgentCount } from './views/problems.js';
import { Puppet } from './views/puppet.js';
import { Service } from './views/service.js';
import { Timeline } from './views/timeline.js';
import { FormButton, Notice, Time, Title } from './widgets.js';

const SECTIONS = {
  '': { title: 'Problems', view: () => Problems },
  services: { title: 'Services', view: (name) => (name ? Service : Services) },
  machines: { title: 'Machines', view: (name) => (name ? Machine : Machines) },
  puppet: { title: 'Puppet', view: () => Puppet },
  timeline: { title: 'Timeline', view: () => Timeline },
  kv: { title: 'Key/value', view: (name, query) => (name === '' || (name.endsWith('/') && !query.as) ? Folder : Key) },
  cluster: { title: 'Cluster', view: () => Cluster },
};

const sectionOf = (route) => (Object.hasOwn(SECTIONS, route.section) ? SECTIONS[route.section] : null);
const focusHeading = () => document.querySelector('h1')?.focus();

function Token() {
  function use({ secret }) {
    if (!/^[\x21-\x7e]*$/.test(secret.trim())) throw new Error('A token has only ASCII letters, digits and punctuation.');
    token.set(secret.trim());
    newSession();
  }
  return html`
    <${FormButton} label=${token.get() ? 'Change token' : 'Use a token'} title="ACL token${datacenter && ` for ${datacenter}`}" verb="Use" submit=${use}>
      <p>The token is kept in this tab until you close it. Leave the field empty to use none.</p>
      <label>Secret <input name="secret" type="password" autocomplete="current-password" /></label>
    <//>`;
}

function Header({ route, caller }) {
  const [searching, setSearching] = useState(false);
  const { overview } = useLive();
  const urgent = urgentCount(overview);
  useLayoutEffect(() => {
    const pressed = (event) => {
      const busy = event.target.closest('input, textarea, select, dialog') || event.ctrlKey || event.metaKey;
      if (event.key === '/' && !busy && hasShortcut()) {
        event.preventDefault();
        setSearching(true);
      }
    };
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, []);
  return html`
    <header>
      <button class="skip" onClick=${focusHeading}>Skip to content</button>
      <div class="brand"><b>discovery</b> <${Datacenters} caller=${caller} section=${route.section} /></div>
      <nav aria-label="Views">
        ${Object.entries(SECTIONS).map(([name, { title }]) => html`
          <a href=${link(name)} aria-current=${name === route.section ? 'page' : undefined}>
            ${title}${name === '' && urgent > 0 && html` <span class="count ${overview.Report.Status}">${urgent}</span>`}
          </a>`)}
      </nav>
      <div class="buttons">
        ${(caller?.ACLs || datacenter || token.get()) && html`<${Token} />`}
        <button class="find" aria-haspopup="dialog" aria-keyshortcuts="/" onClick=${() => setSearching(true)}>
          Search <kbd aria-hidden="true">/</kbd>
        </button>
      </div>
      ${searching && html`<${Search} onClose=${() => setSearching(false)} />`}
    </header>`;
}

/** Says so whenever what the page shows may be out of date. */
function Connection({ route }) {
  const { error, hasLeader, overview, asOf } = useLive();
  if (error) {
    return html`<${Notice} status="critical" role="alert">
      <b>${error.message}</b> ${overview && html`This page shows the state of <${Time} at=${asOf} />, and keeps trying.`}
    <//>`;
  }
  // The first page has it in its list.
  const listed = route.section === '' && overview?.Report.Entries[0]?.Kind === 'leader';
  return hasLeader === false && !listed && html`<${Notice} status="critical" role="alert">
    <b>The cluster has no leader.</b> It accepts no changes, and this page shows the last known state.
    ${' '}<a href=${link('cluster')}>See which servers are running</a>.
  <//>`;
}

function View({ route }) {
  const [failure] = useErrorBoundary((error) => console.error(error));
  const section = sectionOf(route);
  if (failure) {
    return html`<${Title}>This view has failed<//><p>${String(failure)}. Reload the page, and report this bug.</p>`;
  }
  if (!section) return html`<${Title}>No such view<//><p><a href=${link('')}>Go to the first page</a></p>`;
  return html`<${section.view(route.name, route.query)} name=${route.name} query=${route.query} />`;
}

/** The agent cannot tell what its client may change in another datacenter, so no action is offered there. */
function useCallerState(version) {
  const caller = useApi('agent/caller', { version }).data;
  useLayoutEffect(() => {
    if (caller && isSame(caller.Datacenter, datacenter)) location.replace(`./${location.hash}`);
  }, [caller]);
  return useMemo(() => (caller && datacenter ? { ...caller, Writes: {} } : caller), [caller]);
}

function Page({ route }) {
  const { overview, error, hasLeader } = useLive();
  const caller = useCallerState(Boolean(error));
  const place = `${route.section}/${route.name}`;
  const urgent = urgentCount(overview);
  const shown = useRef(place);
  useLayoutEffect(() => {
    if (shown.current === place) return;
    shown.current = place;
    scrollTo(0, 0);
    focusHeading();
  }, [place]);
  useLayoutEffect(() => {
    const parts = [route.name || sectionOf(route)?.title, datacenter || caller?.Datacenter, 'discovery'];
    document.title = (urgent ? `(${urgent}) ` : '') + parts.filter(Boolean).join(' · ');
  }, [place, urgent, caller]);
  const icon = urgent || error || overview?.Report.Status === 'unknown' ? 'icon-alert.svg' : 'icon.svg';
  useLayoutEffect(() => document.querySelector('link[rel=icon]').setAttribute('href', icon), [icon]);
  return html`
    <${Caller.Provider} value=${caller}>
      <${Header} route=${route} caller=${caller} />
      <main class=${error || hasLeader === false ? 'outdated' : ''}>
        <${Connection} route=${route} />
        <div key=${place}><${View} route=${route} /></div>
        <div class="unseen" role="status">${overview?.Report.Headline}</div>
      </main>
      <footer class="muted">
        ${caller && (caller.ReadOnly ? `Read-only port of ${caller.Node}` : `Agent ${caller.Node}, as ${caller.Client}`)}
        ${datacenter && `. Actions and the results of past checks are on the page of an agent in ${datacenter}.`}
      </footer>
    <//>`;
}

function App() {
  const live = useLiveState();
  const route = useRoute();
  return html`<${Live.Provider} value=${live}><${Page} key=${live.session} route=${route} /><//>`;
}

const root = document.getElementById('app');
root.replaceChildren();
render(html`<${App} />`, root);
