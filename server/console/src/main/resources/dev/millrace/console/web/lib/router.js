import { queryString } from './api.js';
import { useLayoutEffect, useReducer } from './preact.js';

/** @typedef {import('./api.js').Query} Query */

const CHANGED = 'hashchange';

/**
 * Returns the link to a page: href(['topics', name], { tab: 'settings' }).
 * @param {unknown[]} segments
 * @param {Query} [query]
 */
export function href(segments, query = {}) {
  return `#/${segments.map(each => encodeURIComponent(String(each))).join('/')}${queryString(query)}`;
}

/** @param {string} segment */
function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment; // Typed by hand, with a percent sign of its own.
  }
}

/** Returns the path and the query of the address. */
export function currentLocation() {
  const [path, ...query] = location.hash.replace(/^#\/?/, '').split('?');
  return {
    segments: path.split('/').filter(Boolean).map(decode),
    /** @type {Record<string, string | undefined>} */
    query: Object.fromEntries(new URLSearchParams(query.join('?'))),
  };
}

/**
 * Opens a page.
 * @param {string} link from {@link href}
 * @param {{replace?: boolean}} [options] replace leaves no step for the Back button
 */
export function navigate(link, { replace = false } = {}) {
  history[replace ? 'replaceState' : 'pushState'](null, '', link);
  dispatchEvent(new Event(CHANGED));
}

/**
 * Changes some keys of the address's query. An empty value removes its key.
 * @param {Query} changes
 * @param {{replace?: boolean}} [options]
 */
export function setQuery(changes, { replace = true } = {}) {
  const { segments, query } = currentLocation();
  navigate(href(segments, { ...query, ...changes }), { replace });
}

/** Returns the address, and redraws the component when it changes. */
export function useLocation() {
  const [, redraw] = useReducer(count => count + 1, 0);
  useLayoutEffect(() => {
    addEventListener(CHANGED, redraw);
    return () => removeEventListener(CHANGED, redraw);
  }, []);
  return currentLocation();
}

/** Returns the address's query, which {@link setQuery} changes. */
export function useQuery() {
  return useLocation().query;
}

/**
 * Returns the named segments if the path fits, else null.
 * @param {string} pattern such as topics/:name
 * @param {string[]} segments
 */
export function match(pattern, segments) {
  const parts = pattern.split('/').filter(Boolean);
  const fits = parts.length === segments.length && parts.every((part, i) => part.startsWith(':') || part === segments[i]);
  return fits ? Object.fromEntries(parts.flatMap((part, i) => part.startsWith(':') ? [[part.slice(1), segments[i]]] : [])) : null;
}
