import { ApiError, messageOf } from '../lib/api.js';
import { grantCommand, roleCommand } from '../lib/command.js';
import * as format from '../lib/format.js';
import { html } from '../lib/preact.js';
import { currentLocation } from '../lib/router.js';
import { missingRole, session } from '../lib/session.js';
import { SECTIONS } from '../routes.js';
import { Button } from './button.js';
import { Command } from './code.js';
import { Icon } from './icon.js';

/** @typedef {import('../lib/preact.js').Children} Children */

/**
 * Says that there is nothing to show, and how to change that.
 * @param {{title: string, icon?: import('./icon.js').IconName, children?: Children}} props
 */
export function Empty({ title, icon = 'inbox', children }) {
  return html`<div class="state empty"><${Icon} name=${icon} /><h2>${title}</h2>${children && html`<div>${children}</div>`}</div>`;
}

/** @param {{label?: string}} props */
export function Loading({ label = 'Loading…' }) {
  return html`<div class="state loading" role="status"><span class="spinner" />${label}</div>`;
}

/**
 * Says that the address names nothing, and leads to the list of its section.
 * @param {{title?: string, children?: Children}} props
 */
export function NotFound({ title = 'Not found', children }) {
  const { path, label } = SECTIONS.find(section => section.path === currentLocation().segments[0]) ?? SECTIONS[0];
  return html`
    <div class="state failure" role="alert">
      <${Icon} name="search" /><h2>${title}</h2>${children && html`<div>${children}</div>`}
      <${Button} href="#/${path}">All ${label.toLowerCase()}<//>
    </div>`;
}

/**
 * Returns whether a request has failed for lack of a right or role. That is no fault, so the page stays calm.
 * @param {unknown} error
 * @returns {error is ApiError}
 */
export const isRefusal = error => error instanceof ApiError && error.status === 403 && (session.user !== null || Boolean(error.body?.missing));

/**
 * Names the rights that a request lacks, with the commands that grant them.
 * @param {{error: ApiError}} props
 */
function MissingRights({ error: { message, body } }) {
  /** @type {{reason: string, user: string, rights: Parameters<typeof grantCommand>[1][]} | undefined} */
  const missing = body?.missing;
  return !missing ? message : html`
    <p>${missing.reason}. An administrator grants ${missing.rights.length > 1 ? 'them' : 'it'} with:</p>
    ${missing.rights.map(right => html`<${Command} text=${grantCommand(missing.user, right)} />`)}`;
}

/** @param {{title: string, retry?: () => void, children?: Children}} props */
function Refused({ title, retry, children }) {
  return html`
    <div class="state refused" role="status">
      <${Icon} name="lock" /><h2>${title}</h2><div>${children}</div>
      ${retry && html`<${Button} icon="refresh" onClick=${retry}>Try again<//>`}
    </div>`;
}

/**
 * Draws its children for a user with the role, and says so to the others.
 * @param {{role: import('../lib/session.js').Role, why?: string, children?: Children}} props
 */
export function Needs({ role, why, children }) {
  const reason = missingRole(role);
  return !reason ? children : html`
    <${Refused} title="You lack the role for this">
      <p>${why} ${reason} An administrator changes it with:</p><${Command} text=${roleCommand(role)} />
    <//>`;
}

/**
 * Leads to the manual's search for the text of a failure. The text is cut, since a server refuses a long address.
 * @param {{text: string}} props
 */
function LookUp({ text }) {
  return html`<a class="look-up" href="help/?${new URLSearchParams({ q: text.slice(0, 600) })}" target="_blank">Look it up in Help</a>`;
}

/**
 * The error of a request, within a page or a dialog.
 * @param {{error: unknown}} props
 */
export function ErrorNotice({ error }) {
  return isRefusal(error) ? html`<${Notice} tone="warn"><${MissingRights} error=${error} /><//>`
    : html`<${Notice} tone="bad" failure=${messageOf(error)}>${messageOf(error)}<//>`;
}

/** @param {{error: unknown, retry?: () => void}} props */
export function Failure({ error, retry }) {
  if (error instanceof ApiError && error.status === 404) return html`<${NotFound}>${error.message}<//>`;
  if (isRefusal(error)) return html`<${Refused} title="No access" retry=${retry}><${MissingRights} error=${error} /><//>`;
  return html`
    <div class="state failure bad" role="alert">
      <${Icon} name="warning" /><h2>This could not be loaded</h2><div>${messageOf(error)}<${LookUp} text=${messageOf(error)} /></div>
      ${retry && html`<${Button} icon="refresh" onClick=${retry}>Try again<//>`}
    </div>`;
}

/**
 * A message within a page.
 * @param {{tone?: 'info' | 'good' | 'warn' | 'bad', failure?: string, children?: Children}} props failure is a text to look up in the manual
 */
export function Notice({ tone = 'info', failure, children }) {
  const icon = { info: 'info', good: 'check', warn: 'warning', bad: 'warning' }[tone];
  return html`<div class="notice ${tone}" role=${tone === 'bad' ? 'alert' : 'status'}>
    <${Icon} name=${icon} /><div>${children}${failure && html`<${LookUp} text=${failure} />`}</div>
  </div>`;
}

/**
 * Links the manual's sections on the codes of problems.
 * @param {{codes: string[]}} props
 */
export function CodeHelp({ codes }) {
  const explained = [...new Set(codes)].filter(code => code !== 'OTHER');
  return explained.length > 0 && html`
    <p class="muted small">Help explains ${explained.map((code, i) => html`${i > 0 && ', '}<a
      href="help/problems.html#${code.toLowerCase()}" target="_blank">${code}</a>`)}.</p>`;
}

/**
 * Draws the data of a poll, or its loading or error state. Stale data stays, below a notice.
 * @template T
 * @param {{poll: import('../lib/poll.js').Poll<T>, children: (data: T) => Children}} props
 */
export function Loaded({ poll, children }) {
  if (poll.data === undefined) {
    return poll.error ? html`<${Failure} error=${poll.error} retry=${poll.refresh} />` : html`<${Loading} />`;
  }
  const unreachable = poll.error instanceof ApiError && poll.error.status === 0;
  return [
    poll.error ? html`
      <div class=${unreachable ? 'unreachable' : undefined}>
        <${Notice} tone="warn"><strong>Last updated ${format.time(poll.updatedMs)}.</strong> ${messageOf(poll.error)}<//>
      </div>` : null,
    children(poll.data),
  ];
}

/**
 * A bar for work that takes long.
 * @param {{share: number, label: string}} props share is between 0 and 1
 */
export function Progress({ share, label }) {
  return html`<progress class="progress" max="1" value=${share} aria-label=${label} />`;
}
