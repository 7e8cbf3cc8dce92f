import { html } from '../lib/preact.js';

/**
 * The frame of the pages before the console. It hides everything else.
 * @param {{title: string, children?: import('../lib/preact.js').Children}} props
 */
export function Gate({ title, children }) {
  return html`
    <div class="gate" role="main">
      <p class="gate-brand"><img src="logo.svg" alt="" width="32" height="32" />Millrace</p>
      <div class="card stack"><h1>${title}</h1>${children}</div>
      <p class="faint small">${location.host}</p>
    </div>`;
}
