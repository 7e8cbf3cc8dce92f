import { UNKNOWN } from '../lib/format.js';
import { ExactNumber } from '../lib/json.js';
import { html } from '../lib/preact.js';

/** @typedef {import('../lib/preact.js').Children} Children */

/**
 * Returns a value in a form that Preact draws. It would leave out booleans and exact numbers.
 * @param {any} value
 * @returns {Children}
 */
export function shown(value) {
  if (value === null || value === undefined) return html`<span class="faint">${UNKNOWN}</span>`;
  return value instanceof ExactNumber || typeof value === 'boolean' ? String(value) : value;
}

/** @param {{children?: Children}} props */
export function Tiles({ children }) {
  return html`<dl class="tiles">${children}</dl>`;
}

/**
 * A figure within {@link Tiles}.
 * @param {{label: string, value: unknown, hint?: Children, tone?: 'good' | 'warn' | 'bad', trend?: (number | null)[]}} props
 */
export function Tile({ label, value, hint, tone, trend }) {
  return html`
    <div class="tile ${tone ?? ''}">
      <dt>${label}</dt>
      <dd><span class="tile-value">${shown(value)}</span>${trend && html`<${Sparkline} values=${trend} />`}</dd>
      ${hint && html`<dd class="muted small">${hint}</dd>`}
    </div>`;
}

/**
 * The course of a figure, from zero to its maximum. A null leaves a gap.
 * @param {{values: (number | null)[], width?: number, height?: number}} props
 */
export function Sparkline({ values, width = 72, height = 20 }) {
  const max = Math.max(...values.map(Number)) || 1;
  const step = (width - 2) / Math.max(1, values.length - 1);
  const line = values.map((value, i) => value === null ? ''
    : `${i && values[i - 1] !== null ? 'L' : 'M'}${(1 + i * step).toFixed(1)} ${(height - 1 - (height - 2) * value / max).toFixed(1)}`);
  return html`<svg class="sparkline" width=${width} height=${height} aria-hidden="true"><path d=${line.join('')} /></svg>`;
}

/**
 * Names with their values. An entry that is false or null is left out.
 * @param {{items: ([string, unknown] | false | null | undefined)[]}} props
 */
export function Properties({ items }) {
  return html`<dl class="properties">${items.map(item => item && html`<dt>${item[0]}</dt><dd>${shown(item[1])}</dd>`)}</dl>`;
}
