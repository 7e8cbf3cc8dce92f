import { html, useEffect, useState } from '../lib/preact.js';
import { toggleTheme, useDark } from '../lib/theme.js';
import { SECTIONS } from '../routes.js';
import { Button } from '../ui/button.js';
import { Icon } from '../ui/icon.js';
import { Account } from './account.js';
import { Jump } from './jump.js';

/**
 * The side bar; on a phone, a top bar with a menu.
 * @param {{segments: string[]}} props
 */
export function Navigation({ segments }) {
  const [open, setOpen] = useState(false);
  const dark = useDark();
  useEffect(() => setOpen(false), [JSON.stringify(segments)]);
  const current = segments[0] === 'pipelines' ? '' : segments[0] ?? '';
  return html`
    <aside class="side-bar ${open ? 'open' : ''}">
      <div class="brand">
        <a href="#/"><img src="logo.svg" alt="" width="22" height="22" />Millrace</a>
        <${Button} kind="quiet" icon=${open ? 'close' : 'menu'} label="Menu" aria-expanded=${open} onClick=${() => setOpen(!open)} />
      </div>
      <${Jump} />
      <nav aria-label="Sections" onClick=${() => setOpen(false)}>
        ${SECTIONS.map(({ path, label, icon }) => html`
          <a href="#/${path}" aria-current=${path === current ? 'page' : undefined}><${Icon} name=${icon} />${label}</a>`)}
        <a class="help" href="help/" target="_blank"><${Icon} name="help" />Help</a>
      </nav>
      <${Account} />
      <footer>
        <span class="truncate" title=${location.host}>${location.host}</span>
        <${Button} kind="quiet" icon=${dark ? 'sun' : 'moon'} label=${dark ? 'Light theme' : 'Dark theme'} onClick=${toggleTheme} />
      </footer>
    </aside>`;
}
