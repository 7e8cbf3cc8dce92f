import { messageOf } from '../lib/api.js';
import { roleCommand } from '../lib/command.js';
import { loadSession, signOut } from '../lib/login.js';
import { html, useLayoutEffect } from '../lib/preact.js';
import { changeSession, session } from '../lib/session.js';
import { Button } from '../ui/button.js';
import { Command } from '../ui/code.js';
import { toast } from '../ui/toast.js';
import { Gate } from './gate.js';

const POWERS = {
  look: 'Reads state, and changes nothing',
  operate: 'Pauses, restarts and replays; manages offsets, topics, groups and schemas',
  administer: 'Does everything, and deploys connectors and code',
};

/** @param {unknown} error */
const report = error => toast(messageOf(error), 'bad');

const leave = () => signOut().catch(report);

/** A browser sends its certificate, and a proxy its token, with every request. So only a password's session can end. */
const EXITS = {
  password: { icon: 'leave', text: 'Sign out', onClick: leave },
  certificate: { icon: 'lock', text: 'Sign in with a password', onClick: () => changeSession({ locked: true }) },
  token: null,
};

/** The user's name and role, for the navigation. */
export function Account() {
  const { user, role, login } = session;
  const exit = login && EXITS[login];
  return user !== null && role && html`
    <section class="account" aria-label="Account">
      <span class="avatar" aria-hidden="true">${[...user.replace(/^CN=/, '')][0]}</span>
      <div class="grow">
        <p class="truncate" title=${user}><strong>${user}</strong></p>
        <p class="muted small" title="Your role. ${POWERS[role]}">${role}</p>
      </div>
      ${exit && html`<${Button} kind="quiet" icon=${exit.icon} label=${exit.text} onClick=${exit.onClick} />`}
    </section>`;
}

/** The only page of a user without a role. */
export function NoRole() {
  const exit = session.login && EXITS[session.login];
  useLayoutEffect(() => {
    document.title = 'No role · Millrace';
  }, []);
  async function check() {
    await loadSession();
    if (!session.role) toast(`${session.user} has no role yet`, 'info');
  }
  return html`
    <${Gate} title="You have no role here">
      <p class="muted">You are signed in as <strong>${session.user}</strong>. The console needs the role look, operate or administer.</p>
      <div><p class="caption">An administrator gives you one with</p><${Command} text=${roleCommand('look')} /></div>
      <div class="row">
        <${Button} kind="primary" icon="refresh" onClick=${() => check().catch(report)}>Check again<//>
        ${exit && html`<${Button} icon=${exit.icon} onClick=${exit.onClick}>${exit.text}<//>`}
      </div>
    <//>`;
}
