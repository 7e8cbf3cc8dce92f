import { useLayoutEffect, useReducer } from './preact.js';

/** @typedef {'look' | 'operate' | 'administer'} Role each includes those before it */

/** @type {Role[]} */
const ROLES = ['look', 'operate', 'administer'];
const CHANGED = 'millrace:session';

/** The user of the page. The server decides every request; this only lets the page say so in advance. */
export const session = {
  /** Whether the server has said if it has logins. */
  known: false,
  /** Whether the page shows the login. The user stays, since the page still holds that user's forms. */
  locked: false,
  /** @type {string | null} null without logins, and before the first one */
  user: null,
  /** @type {Role | null} */
  role: null,
  /** @type {'password' | 'token' | 'certificate' | null} */
  login: null,
};

/** @param {Partial<typeof session>} changes */
export function changeSession(changes) {
  const before = JSON.stringify(session);
  if (JSON.stringify(Object.assign(session, changes)) !== before) dispatchEvent(new Event(CHANGED));
}

/** Returns the session, and redraws the component when it changes. */
export function useSession() {
  const [, redraw] = useReducer(count => count + 1, 0);
  useLayoutEffect(() => {
    addEventListener(CHANGED, redraw);
    return () => removeEventListener(CHANGED, redraw);
  }, []);
  return session;
}

/**
 * Returns why the user can't do what needs a role; null if the user can.
 * @param {Role} needed
 */
export function missingRole(needed) {
  const { user, role } = session;
  return user === null || (role && ROLES.indexOf(role) >= ROLES.indexOf(needed)) ? null
    : `This needs the role ${needed}, and ${user} has ${role ? `the role ${role}` : 'none'}.`;
}

let lastInputMs = Date.now();
for (const type of ['keydown', 'pointerdown', 'wheel']) {
  addEventListener(type, () => { lastInputMs = Date.now(); }, { capture: true, passive: true });
}

/** Returns the seconds since the user's last key, click or scroll. The server ends a session by them, so polls don't prolong it. */
export const idleSeconds = () => Math.max(0, Math.floor((Date.now() - lastInputMs) / 1000));
