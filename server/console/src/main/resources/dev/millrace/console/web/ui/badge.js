import { html } from '../lib/preact.js';

/** @typedef {'neutral' | 'info' | 'good' | 'warn' | 'bad'} Tone */

/** @type {[Tone, RegExp][]} A part that runs may still write wrong tables, so its states are not green. */
const TONES = [
  ['good', /^(stable|healthy|online|in sync)$/],
  ['info', /^(running|following|compared|finished|done|completed|leader|starting|waiting|restoring|live|loading|reading again)$/],
  ['warn', /rebalanc|^(restarting|retrying|stalled|unassigned|assigning|reconciling|degraded|under replicated)$/],
  ['bad', /^(failed|error|dead|offline|unhealthy|fenced)$/],
];

/** @param {{tone?: Tone, title?: string, children?: import('../lib/preact.js').Children}} props */
export function Badge({ tone = 'neutral', title, children }) {
  return html`<span class="badge ${tone}" title=${title}>${children}</span>`;
}

/**
 * The state of a connector, task, group or node, such as RUNNING or PreparingRebalance, in its usual color.
 * @param {{state: string, tone?: Tone, title?: string}} props
 */
export function Status({ state, tone, title }) {
  const words = state.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[_-]/g, ' ').toLowerCase();
  const usual = TONES.find(([, states]) => states.test(words))?.[0] ?? 'neutral';
  return html`<span class="badge status ${tone ?? usual}" title=${title}>${words.charAt(0).toUpperCase() + words.slice(1)}</span>`;
}
