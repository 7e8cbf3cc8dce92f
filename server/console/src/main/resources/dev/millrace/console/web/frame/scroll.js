/** A page that takes longer to load stays at its top, since the user may have begun to read. */
const LOADED_MS_MAX = 2000;

/** Stores the scroll position in the browser's history. Call it before a link is followed. */
export function saveScroll() {
  if (scrollY !== (history.state?.scrollY ?? 0)) history.replaceState({ scrollY }, '');
}

/**
 * Scrolls to the top of a new page, or after Back to the stored position once the page is long enough.
 * @returns {() => void} ends the wait
 */
export function restoreScroll() {
  const top = history.state?.scrollY ?? 0;
  const grown = new ResizeObserver(() => {
    if (document.body.scrollHeight - innerHeight < top - 1) return;
    scrollTo(0, top);
    grown.disconnect();
  });
  scrollTo(0, 0);
  if (top) grown.observe(document.body);
  setTimeout(() => grown.disconnect(), LOADED_MS_MAX);
  return () => grown.disconnect();
}
