import { breakable, command, format, href, html, loadStyles, useApi } from '../../ui/index.js';

await loadStyles(import.meta.resolve('./cluster.css'));

/** @typedef {import('../../lib/json.js').Numeric} Numeric */

/** Younger figures need no word about their age. */
const FRESH_MS = 3000;

/**
 * Polls a route that answers from a snapshot.
 * @param {string} route
 * @param {import('../../lib/api.js').Query} [query]
 */
export function useSnapshot(route, query) {
  return useApi(route, query, { awaitsContent: true });
}

/** @type {(name: string, args?: unknown[], options?: Record<string, unknown>) => string} */
export const brokerCommand = (name, args, options) => command(name, args, options, { via: 'brokers' });

/**
 * Says how old and how complete the figures of a list are.
 * @param {{listed?: number, measured?: number, ageMs: number}} answer
 */
export function Freshness({ listed = 0, measured = 0, ageMs }) {
  if (measured < listed) {
    return html`
      <span class="freshness" role="status"><span class="spinner" />Measured ${format.number(measured)} of ${format.number(listed)}</span>`;
  }
  return ageMs < FRESH_MS ? null
    : html`<span class="freshness">Figures are up to ${format.duration(Math.ceil(ageMs / 1000) * 1000)} old</span>`;
}

/** @type {(section: string, name: unknown, query?: import('../../lib/api.js').Query) => unknown} */
export const link = (section, name, query) => html`<a href=${href([section, name], query)}>${name === '' ? '(no name)' : breakable(String(name))}</a>`;

/** @param {number} id */
export const nodeLink = id => html`<a class="nowrap" href=${href(['nodes', id])}>Node ${id}</a>`;

/**
 * The brokers that hold a partition. Those that are out of sync are marked.
 * @param {{replicas: number[], inSync: number[]}} partition
 */
export function Replicas({ replicas, inSync }) {
  return html`
    <span class="replicas">
      ${replicas.map(id => inSync.includes(id)
        ? html`<a href=${href(['nodes', id])} title="In sync">${id}</a>`
        : html`<a href=${href(['nodes', id])} class="behind" title="Out of sync" aria-label="${id}, out of sync">${id}</a>`)}
    </span>`;
}
