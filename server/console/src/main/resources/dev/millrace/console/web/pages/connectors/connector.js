import { html, Tabs } from '../../ui/index.js';
import { DeadLetters } from './dead-letters.js';
import { History } from './history.js';
import { Offsets } from './offsets.js';
import { Overview } from './overview.js';
import { ConnectorPage } from './page.js';
import { Settings } from './settings.js';

/** @typedef {import('./shared.js').Details} Details */

/** @param {{details: Details}} props */
function Content({ details }) {
  const { name } = details.row;
  return html`
    <${Tabs} tabs=${[
      { id: 'overview', label: 'Overview', render: () => html`<${Overview} details=${details} />` },
      { id: 'settings', label: 'Settings', render: () => html`<${Settings} details=${details} />` },
      { id: 'history', label: 'History', render: () => html`<${History} name=${name} />` },
      { id: 'offsets', label: 'Offsets', render: () => html`<${Offsets} name=${name} />` },
      { id: 'dead-letters', label: 'Dead letters', render: () => html`<${DeadLetters} details=${details} />` },
    ]} />`;
}

/** @param {{name: string}} props */
export default function Connector({ name }) {
  return html`<${ConnectorPage} name=${name} kind="connector" content=${Content} />`;
}
