import { loadAbout } from '../lib/about.js';
import { loadSession } from '../lib/login.js';
import { usePoll } from '../lib/poll.js';
import { html, useLayoutEffect, useRef } from '../lib/preact.js';
import { useLocation } from '../lib/router.js';
import { useSession } from '../lib/session.js';
import { Failure } from '../ui/states.js';
import { Toasts } from '../ui/toast.js';
import { NoRole } from './account.js';
import { Gate } from './gate.js';
import { Login } from './login.js';
import { Navigation } from './navigation.js';
import { Outlet } from './outlet.js';
import { restoreScroll, saveScroll } from './scroll.js';

/** The frame around all pages. */
function Frame() {
  const { segments } = useLocation();
  const page = JSON.stringify(segments);
  const node = usePoll(loadAbout, [], { intervalMs: 0 });
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  const first = useRef(true);

  // As after the load of a document: the keyboard and a screen reader continue at the top of the new page.
  useLayoutEffect(() => {
    if (!first.current) main.current?.focus({ preventScroll: true });
    first.current = false;
    document.title = 'Millrace';
    return restoreScroll();
  }, [page]);

  return html`
    <button type="button" class="button skip" onClick=${() => main.current?.focus()}>Skip to the page</button>
    <${Navigation} segments=${segments} />
    <main ref=${main} class="stack" tabindex="-1" onClickCapture=${saveScroll}>
      <${Outlet} key=${page} segments=${segments} node=${node} />
    </main>`;
}

/** The console, behind its login if the server has logins. */
export function App() {
  const { known, locked, user, role } = useSession();
  const asked = usePoll(async () => known || loadSession(), [known], { intervalMs: 0 });
  const entered = user === null ? known && !locked : role !== null;
  return html`
    ${entered && html`<${Frame} />`}
    ${locked ? html`<${Login} />` : known && !entered && html`<${NoRole} />`}
    ${!known && asked.error && html`<${Gate} title="The console"><${Failure} error=${asked.error} retry=${asked.refresh} /><//>`}
    <${Toasts} />`;
}
