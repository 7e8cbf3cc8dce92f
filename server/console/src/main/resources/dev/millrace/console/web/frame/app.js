import { loadAbout } from '../lib/about.js';
import { usePoll } from '../lib/poll.js';
import { html, useLayoutEffect, useRef } from '../lib/preact.js';
import { useLocation } from '../lib/router.js';
import { Toasts } from '../ui/toast.js';
import { Navigation } from './navigation.js';
import { Outlet } from './outlet.js';
import { restoreScroll, saveScroll } from './scroll.js';

/** The frame around all pages. */
export function App() {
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
    </main>
    <${Toasts} />`;
}
