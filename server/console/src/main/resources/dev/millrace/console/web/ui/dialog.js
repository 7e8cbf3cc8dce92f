import { messageOf } from '../lib/api.js';
import { refreshAll } from '../lib/poll.js';
import { html, useId, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { session } from '../lib/session.js';
import { Button } from './button.js';
import { Command } from './code.js';
import { TextField } from './fields.js';
import { ErrorNotice } from './states.js';
import { toast } from './toast.js';

/** @typedef {import('../lib/preact.js').Children} Children */
/** @typedef {import('../lib/session.js').Role} Role */

/**
 * A modal box, open while it is drawn. Escape closes it, and the focus returns to its origin.
 * @param {{title: string, size?: 'wide' | 'side', transient?: boolean, onClose: () => void, children?: Children}} props side
 *     is a panel at the right edge; a transient dialog also closes at a click beside it
 */
export function Dialog({ title, size, transient = size === 'side', onClose, children }) {
  const box = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const id = useId();
  useLayoutEffect(() => {
    const dialog = box.current;
    dialog?.showModal();
    /** @type {HTMLElement | null | undefined} */ (dialog?.querySelector('.input, [data-focus]'))?.focus();
    return () => dialog?.close();
  }, []);
  // The event also follows the removal, when the page may show another dialog already. The login only puts a dialog aside.
  const onClosed = () => box.current?.isConnected && !session.locked && onClose();
  return html`
    <dialog ref=${box} class="dialog ${size ?? ''}" aria-labelledby=${id} closedby=${transient ? 'any' : undefined} onClose=${onClosed}>
      <header><h2 id=${id}>${title}</h2><${Button} kind="quiet" icon="close" label="Close" onClick=${onClose} /></header>
      <div class="dialog-body stack">${children}</div>
    </dialog>`;
}

/**
 * @typedef {object} Action
 * @property {string} title
 * @property {string} confirm the button's text, a verb
 * @property {string} command from command() of lib/command.js
 * @property {() => Promise<unknown>} run a failure stays in the dialog; success closes it and refreshes the page's polls
 * @property {string | ((result: any) => string)} [done] the toast
 * @property {boolean} [danger] for an action that destroys data
 * @property {string} [typeToConfirm] a name that the user has to type first
 * @property {boolean} [disabled]
 * @property {'wide'} [size]
 * @property {Children} [children] the consequences, and the action's fields
 */

/**
 * Asks for an action, shows its command, and runs it.
 * @param {Action & {onClose: () => void}} props
 */
export function ActionDialog({ title, confirm, command, run, done, danger, typeToConfirm, disabled, size, onClose, children }) {
  const [{ running, error }, setState] = useState({ running: false, error: /** @type {unknown} */ (null) });
  const [typed, setTyped] = useState('');
  // A disabled button would lose the focus, so a running action leaves it enabled.
  const blocked = disabled || (typeToConfirm !== undefined && typed !== typeToConfirm);
  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    event.stopPropagation(); // The dialog may be drawn within another form.
    if (blocked || running) return;
    const form = /** @type {HTMLFormElement} */ (event.currentTarget);
    setState({ running: true, error: null });
    try {
      const result = await run();
      if (done) toast(typeof done === 'string' ? done : done(result));
      if (form.isConnected) onClose();
    } catch (failure) {
      if (form.isConnected) setState({ running: false, error: failure });
      else toast(messageOf(failure), 'bad');
    }
    refreshAll();
  }
  return html`
    <${Dialog} title=${title} size=${size} onClose=${onClose}>
      <form class="action" onSubmit=${submit}>
        <div class="stack">
          ${children}
          ${typeToConfirm !== undefined && html`<${TextField} label="Type the name to confirm" placeholder=${typeToConfirm} value=${typed} onChange=${setTyped} />`}
          <div>
            <p class="caption">The same on the command line${session.user && ', with your login file in MILLRACE_COMMAND_CONFIG'}</p>
            <${Command} text=${command} />
          </div>
        </div>
        <footer class="row">
          ${error && html`<${ErrorNotice} error=${error} />`}
          <${Button} data-focus=${danger ? '' : undefined} onClick=${onClose}>Cancel<//>
          <${Button} type="submit" data-focus="" kind=${danger ? 'danger' : 'primary'} disabled=${blocked} aria-disabled=${running || undefined}>
            ${running && html`<span class="spinner" />`}${confirm}
          <//>
        </footer>
      </form>
    <//>`;
}

/**
 * A button that opens an {@link ActionDialog}.
 * @param {Action & {label: string, icon?: import('./icon.js').IconName, kind?: 'primary' | 'quiet', needs?: Role}} props needs
 *     is operate unless it is given
 */
export function ActionButton({ label, icon, kind, needs = 'operate', ...action }) {
  const [open, setOpen] = useState(false);
  return html`
    <${Button} icon=${icon} kind=${kind} needs=${needs} onClick=${() => setOpen(true)}>${label}<//>
    ${open && html`<${ActionDialog} ...${action} onClose=${() => setOpen(false)} />`}`;
}
