import { usePoll } from '../lib/poll.js';
import { html, useLayoutEffect, useState } from '../lib/preact.js';
import { navigate } from '../lib/router.js';
import { Dialog } from '../ui/dialog.js';
import { Icon } from '../ui/icon.js';
import { Notice } from '../ui/states.js';
import { findNames, PAGES, ranked } from './destinations.js';

/** @typedef {import('./destinations.js').Destination} Destination */

const SHORTCUT = /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘K' : 'Ctrl K';

/** @param {{onClose: () => void}} props */
function JumpDialog({ onClose }) {
  const [typed, setTyped] = useState('');
  const [chosen, setChosen] = useState('');
  const search = typed.trim();
  const poll = usePoll(signal => findNames(search, signal), [search], { keep: true });
  const found = ranked([...PAGES, ...poll.data?.names ?? []], search);
  const current = Math.max(0, found.findIndex(each => each.link === chosen));

  useLayoutEffect(() => {
    document.getElementById(`jump-${current}`)?.scrollIntoView({ block: 'nearest' });
  }, [current]);

  /** @param {Destination} destination */
  function go({ link }) {
    onClose();
    navigate(link);
  }

  /** @param {KeyboardEvent} event */
  function onKeyDown(event) {
    const step = { ArrowDown: 1, ArrowUp: found.length - 1, Enter: 0 }[event.key];
    if (step === undefined || !found.length || event.isComposing) return;
    event.preventDefault();
    if (event.key === 'Enter') go(found[current]);
    else setChosen(found[(current + step) % found.length].link);
  }

  return html`
    <${Dialog} title="Go to" transient onClose=${onClose}>
      <input class="input" role="combobox" aria-label="Name" aria-expanded=${found.length > 0} aria-controls="jump"
        aria-activedescendant=${found.length ? `jump-${current}` : undefined}
        placeholder="A page, pipeline, connector, job, topic, group or schema" autocomplete="off" spellcheck=${false} value=${typed}
        onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => setTyped(event.currentTarget.value)} onKeyDown=${onKeyDown} />
      <div class="jump">
        <div id="jump" role="listbox" aria-label="Pages" hidden=${!found.length}>
          ${found.map((each, i) => html`
            <div key=${each.link} id="jump-${i}" role="option" aria-selected=${i === current} onClick=${() => go(each)}>
              <${Icon} name=${each.icon} /><span class="grow truncate">${each.label}</span><span class="muted small">${each.kind}</span>
            </div>`)}
        </div>
        ${!found.length && html`<p class="muted" role="status">${poll.loading ? 'Searching…' : `No name contains “${search}”.`}</p>`}
      </div>
      ${poll.data?.failure && html`<${Notice} tone="warn">Some names are missing. ${poll.data.failure}<//>`}
    <//>`;
}

/** The jump to any page, and the keys that work everywhere. */
export function Jump() {
  const [open, setOpen] = useState(false);
  useLayoutEffect(() => {
    /** @param {KeyboardEvent} event */
    function onKeyDown(event) {
      const modified = event.ctrlKey || event.metaKey;
      const typing = event.target instanceof Element && event.target.matches('input, textarea, select, [contenteditable]');
      const jumps = modified && event.key === 'k';
      if (document.querySelector('dialog[open], .gate') || !(jumps || (event.key === '/' && !modified && !typing))) return;
      event.preventDefault();
      const search = jumps ? null : document.querySelector('main input[type="search"]');
      if (search instanceof HTMLElement) search.focus();
      else setOpen(true);
    }
    const removed = new AbortController();
    addEventListener('keydown', onKeyDown, removed);
    addEventListener('hashchange', () => setOpen(false), removed);
    return () => removed.abort();
  }, []);
  return html`
    <button type="button" class="button jump-button" onClick=${() => setOpen(true)}>
      <${Icon} name="search" /><span class="grow">Go to</span><kbd>${SHORTCUT}</kbd>
    </button>
    ${open && html`<${JumpDialog} onClose=${() => setOpen(false)} />`}`;
}
