import { html, render } from './lib/preact.js';
import { App } from './frame/app.js';

render(html`<${App} />`, document.body);
