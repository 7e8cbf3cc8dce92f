import { UNKNOWN } from '../lib/format.js';
import { ExactNumber } from '../lib/json.js';
import { html } from '../lib/preact.js';

/** @typedef {import('../lib/preact.js').Children} Children */

const UNBROKEN_MAX = 16;

/**
 * Returns a value in a form that Preact draws. It would leave out booleans and exact numbers.
 * @param {any} value
 * @returns {Children}
 */
export function shown(value) {
  if (value === null || value === undefined) return html`<span class="faint">${UNKNOWN}</span>`;
  return value instanceof ExactNumber || typeof value === 'boolean' ? String(value) : value;
}

/**
 * Lets a long name continue on the next line after a dot, an underscore or a slash.
 * @param {string} name
 */
export function breakable(name) {
  return name.length < UNBROKEN_MAX ? name : name.split(/(?<=[._/])/).map((part, i) => [i > 0 && html`<wbr />`, part]);
}

/** @param {{children?: Children}} props */
export function Tiles({ children }) {
  return html`<dl class="tiles">${children}</dl>`;
}

/**
 * A figure within {@link Tiles}.
 * @param {{label: string, value: unknown, hint?: Children, tone?: 'good' | 'warn' | 'bad'}} props
 */
export function Tile({ label, value, hint, tone }) {
  return html`
    <div class="tile ${tone ?? ''}">
      <dt>${label}</dt>
      <dd><span class="tile-value">${shown(value)}</span>${hint && html`<span class="muted small">${hint}</span>`}</dd>
    </div>`;
}

/**
 * Names with their values. An entry that is false or null is left out.
 * @param {{items: ([string, unknown] | false | null | undefined)[]}} props
 */
export function Properties({ items }) {
  return html`<dl class="properties">${items.map(item => item && html`<dt>${item[0]}</dt><dd>${shown(item[1])}</dd>`)}</dl>`;
}
