import { format, html, Loaded, Loading, Notice } from '../../ui/index.js';

/**
 * Draws the value of a server's snapshot, and says so when it is old.
 * @template T
 * @param {object} props
 * @param {import('../../lib/poll.js').Poll<{value: T, ageMs: number} | null>} props.poll null while the first value loads
 * @param {number} [props.staleMs]
 * @param {(value: T) => import('../../lib/preact.js').Children} props.children
 */
export function Current({ poll, staleMs = 10_000, children }) {
  /** @param {{value: T, ageMs: number} | null} answer */
  const draw = answer => answer === null ? html`<${Loading} />` : [
    answer.ageMs > staleMs ? html`
      <div class="outdated"><${Notice} tone="warn">This is ${format.duration(answer.ageMs)} old. The server is waiting for newer figures.<//></div>` : null,
    children(answer.value),
  ];
  return html`<${Loaded} poll=${poll}>${draw}<//>`;
}
