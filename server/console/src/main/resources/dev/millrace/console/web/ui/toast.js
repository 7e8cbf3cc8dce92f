import { html, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { Icon } from './icon.js';

const SHOWN_MS = { good: 5000, info: 5000, bad: 12_000 };

const ICONS = { good: 'check', info: 'info', warn: 'warning', bad: 'warning' };

/** @typedef {{text: string, tone: 'good' | 'info' | 'warn' | 'bad'}} Toast */

/** @type {((toast: Toast) => void) | undefined} */
let show;

/**
 * Shows the result of an action for a few seconds. A warning stays until the user closes it.
 * @param {string} text
 * @param {Toast['tone']} [tone]
 */
export function toast(text, tone = 'good') {
  show?.({ text, tone });
}

/** Draws the toasts. The frame has the only one. */
export function Toasts() {
  const [toasts, setToasts] = useState(/** @type {Toast[]} */ ([]));
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  /** @param {Toast} shown */
  const remove = shown => setToasts(all => all.filter(each => each !== shown));
  useLayoutEffect(() => {
    show = added => {
      // The popover that is shown last lies above an open dialog.
      box.current?.togglePopover(false);
      box.current?.togglePopover(true);
      setToasts(all => [...all, added]);
      if (added.tone !== 'warn') setTimeout(() => remove(added), SHOWN_MS[added.tone]);
    };
  }, []);
  return html`
    <div ref=${box} class="toasts" popover="manual" role="status">
      ${toasts.map(each => html`
        <div key=${each} class="toast ${each.tone}">
          <${Icon} name=${ICONS[each.tone]} /><span>${each.text}</span>
          ${each.tone === 'warn' && html`<button type="button" class="button quiet" onClick=${() => remove(each)}>Dismiss</button>`}
        </div>`)}
    </div>`;
}
