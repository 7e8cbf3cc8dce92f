import { Code, format, html, Loaded, Section, Tabs, useApi } from '../../ui/index.js';
import { DeadLetters } from '../connectors/dead-letters.js';
import { History } from '../connectors/history.js';
import { Overview } from '../connectors/overview.js';
import { ConnectorPage } from '../connectors/page.js';
import { Dropped } from './dropped.js';
import { Stores } from './stores.js';
import { Tasks } from './tasks.js';
import { Topology } from './topology.js';

/** @typedef {import('../connectors/shared.js').Details} Details */
/** @typedef {import('./shared.js').Inside} Inside */

/** @param {{details: Details}} props */
function Content({ details }) {
  const { name } = details.row;
  const sql = details.config['job.sql'];
  /** @type {import('../../lib/poll.js').Poll<Inside>} */
  const poll = useApi('jobs/details', { name });
  /** @param {(props: {name: string, inside: Inside}) => unknown} View */
  const tab = View => () => html`<${Loaded} poll=${poll}>${(/** @type {Inside} */ inside) => html`<${View} name=${name} inside=${inside} />`}<//>`;
  const dropped = poll.data?.missing.length ? 0 : poll.data?.dropped.reduce((sum, tally) => sum + Number(tally.count), 0);
  return html`
    <${Tabs} tabs=${[
      { id: 'overview', label: 'Overview', render: () => html`
        <${Overview} details=${details} />
        ${sql && html`<${Section} title="Query"><${Code} text=${sql.startsWith('deflated-') ? '-- It is too long to show.' : sql} /><//>`}` },
      { id: 'topology', label: 'Topology', render: tab(Topology) },
      { id: 'tasks', label: 'Tasks', render: tab(Tasks) },
      { id: 'stores', label: 'Stores', render: tab(Stores) },
      { id: 'dropped', label: 'Dropped records', count: dropped ? format.compact(dropped) : undefined, render: tab(Dropped) },
      { id: 'dead-letters', label: 'Dead letters', render: () => html`<${DeadLetters} details=${details} />` },
      { id: 'history', label: 'History', render: () => html`<${History} name=${name} kind="job" />` },
    ]} />`;
}

/** @param {{name: string}} props */
export default function Job({ name }) {
  return html`<${ConnectorPage} name=${name} kind="job" content=${Content} />`;
}
