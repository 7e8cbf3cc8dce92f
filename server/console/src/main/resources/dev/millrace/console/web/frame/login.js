import { ApiError, messageOf } from '../lib/api.js';
import * as format from '../lib/format.js';
import { signIn, unlock } from '../lib/login.js';
import { html, useEffect, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { session } from '../lib/session.js';
import { Button } from '../ui/button.js';
import { TextField } from '../ui/fields.js';
import { Notice } from '../ui/states.js';
import { Gate } from './gate.js';

const TICK_MS = 250;

/**
 * Returns the whole seconds until a time, and redraws the component while they pass.
 * @param {number} endMs
 */
function useCountdown(endMs) {
  const [tick, setTick] = useState(0);
  const seconds = Math.max(0, Math.ceil((endMs - Date.now()) / 1000));
  useEffect(() => {
    const timer = seconds ? setTimeout(() => setTick(tick + 1), TICK_MS) : 0;
    return () => clearTimeout(timer);
  }, [endMs, tick]);
  return seconds;
}

/**
 * Puts the page's dialogs aside, since a modal one would keep the keyboard. Afterwards the user continues at the same place.
 * @returns {() => void} restores the page
 */
function putPageAside() {
  const { title, activeElement } = document;
  const dialogs = [...document.querySelectorAll('dialog')].filter(dialog => dialog.open);
  dialogs.forEach(dialog => dialog.close());
  document.title = 'Sign in · Millrace';
  return () => {
    document.title = title;
    // The page is hidden until the login's elements are gone.
    queueMicrotask(() => {
      dialogs.filter(dialog => dialog.isConnected).forEach(dialog => dialog.showModal());
      // A second Enter after the password must not confirm an action.
      if (activeElement instanceof HTMLElement && !activeElement.matches('[type=submit]')) activeElement.focus({ preventScroll: true });
    });
  };
}

/** Asks for name and password. It covers the page, whose address and forms stay as they are. */
export function Login() {
  const hasEnded = session.login === 'password';
  const [user, setUser] = useState(hasEnded ? String(session.user) : '');
  const [password, setPassword] = useState('');
  const [{ running, error, waitEndMs }, setAttempt] = useState({ running: false, error: '', waitEndMs: 0 });
  const waitSeconds = useCountdown(waitEndMs);
  const form = useRef(/** @type {HTMLFormElement | null} */ (null));
  /** @param {string} name */
  const field = name => /** @type {HTMLInputElement | undefined} */ (form.current?.elements.namedItem(name));

  useLayoutEffect(() => {
    const restore = putPageAside();
    field(user ? 'password' : 'username')?.focus();
    return restore;
  }, []);

  /** @param {Event} event */
  async function submit(event) {
    event.preventDefault();
    if (running || waitSeconds) return;
    setAttempt({ running: true, error: '', waitEndMs: 0 });
    try {
      // Some password managers fill the fields without an event.
      await signIn(field('username')?.value.trim() ?? '', field('password')?.value ?? '');
    } catch (failure) {
      const { status = 0, retryAfterMs = 0 } = failure instanceof ApiError ? failure : {};
      // The server's line has the seconds of the wait too, which would stand still beside the button's.
      const reason = status === 429 ? 'Too many logins have failed' : messageOf(failure);
      setAttempt({ running: false, error: `${reason}.`, waitEndMs: Date.now() + retryAfterMs });
      if (status === 401) setPassword('');
      field('password')?.focus();
    }
  }

  return html`
    <${Gate} title=${hasEnded ? 'Your session has ended' : 'Sign in'}>
      <p class="muted">
        ${hasEnded ? 'Sign in again, and continue where you were.' : 'Use your name and password for this cluster.'}
      </p>
      <form ref=${form} class="stack" method="post" onSubmit=${submit}>
        <${TextField} label="User name" name="username" autocomplete="username" autocorrect="off" value=${user} onChange=${setUser} required />
        <${TextField} label="Password" name="password" type="password" autocomplete="current-password" value=${password} onChange=${setPassword} required />
        ${error && html`<${Notice} tone="bad">${error}<//>`}
        <${Button} type="submit" kind=${waitSeconds ? undefined : 'primary'} aria-disabled=${running || waitSeconds > 0 || undefined}>
          ${running && html`<span class="spinner" />`}${waitSeconds ? `Try again in ${format.duration(waitSeconds * 1000)}` : 'Sign in'}
        <//>
      </form>
      ${session.login === 'certificate' && html`<${Button} kind="quiet" onClick=${unlock}>Continue with the certificate<//>`}
      ${!isSecureContext && html`<${Notice} tone="warn">This address has no HTTPS, so others on the network can read your password.<//>`}
    <//>`;
}
