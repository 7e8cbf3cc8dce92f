import { ApiError, format, href, html, Loaded, navigate, PageHeader, Status, Tabs, useApi, useEffect } from '../../ui/index.js';
import { Actions } from '../connectors/actions.js';
import { History } from '../connectors/history.js';
import { Missing } from '../connectors/missing.js';
import { Overview } from '../connectors/overview.js';
import { Dropped } from './dropped.js';
import { CRUMBS } from './shared.js';
import { Stores } from './stores.js';
import { Tasks } from './tasks.js';
import { Topology } from './topology.js';

/** @typedef {import('../connectors/shared.js').Details} Details */
/** @typedef {import('./shared.js').Inside} Inside */

/** @param {{details: Details}} props */
function Content({ details }) {
  const { name } = details.row;
  /** @type {import('../../lib/poll.js').Poll<Inside>} */
  const poll = useApi('jobs/details', { name });
  /** @param {(props: {name: string, inside: Inside}) => unknown} View */
  const tab = View => () => html`<${Loaded} poll=${poll}>${(/** @type {Inside} */ inside) => html`<${View} name=${name} inside=${inside} />`}<//>`;
  // With other workers, the sum would be only a part of the overview's.
  const dropped = poll.data?.otherWorkers.length ? 0 : poll.data?.dropped.reduce((sum, tally) => sum + Number(tally.count), 0);
  return html`
    <${Tabs} tabs=${[
      { id: 'overview', label: 'Overview', render: () => html`<${Overview} details=${details} />` },
      { id: 'topology', label: 'Topology', render: tab(Topology) },
      { id: 'tasks', label: 'Tasks', render: tab(Tasks) },
      { id: 'stores', label: 'Stores', render: tab(Stores) },
      { id: 'dropped', label: 'Dropped records', count: dropped ? format.compact(dropped) : undefined, render: tab(Dropped) },
      { id: 'history', label: 'History', render: () => html`<${History} name=${name} kind="job" />` },
    ]} />`;
}

/** @param {{name: string}} props */
export default function Job({ name }) {
  /** @type {import('../../lib/poll.js').Poll<Details>} */
  const poll = useApi('connectors/details', { name });
  const row = poll.data?.row;
  useEffect(() => {
    if (row && row.type !== 'job') navigate(href(['connectors', name]), { replace: true });
  }, [row?.type]);
  const subtitle = row && html`
    ${poll.data?.config['job.class']}${row.deployment && html`, part of <a href=${href(['pipelines', row.deployment])}>${row.deployment}</a>`}`;
  return html`
    <${PageHeader} title=${name} crumbs=${CRUMBS} subtitle=${subtitle} status=${row && html`<${Status} state=${row.state} />`}>
      ${row && html`
        <${Actions} name=${name} kind="job" state=${poll.data?.target} deployment=${row.deployment} onDeleted=${() => navigate(href(['jobs']))} />`}
    <//>
    ${poll.error instanceof ApiError && poll.error.status === 404 ? html`<${Missing} name=${name} kind="job" />` : html`
      <${Loaded} poll=${poll}>${(/** @type {Details} */ details) => details.row.type === 'job' && html`<${Content} details=${details} />`}<//>`}`;
}
