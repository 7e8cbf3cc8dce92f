import { ApiError, href, html, Loaded, navigate, PageHeader, Status, Tabs, useApi, useEffect } from '../../ui/index.js';
import { Actions } from './actions.js';
import { DeadLetters } from './dead-letters.js';
import { History } from './history.js';
import { Missing } from './missing.js';
import { Offsets } from './offsets.js';
import { Overview } from './overview.js';
import { Settings } from './settings.js';
import { CRUMBS, pluginLabel } from './shared.js';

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
  /** @type {import('../../lib/poll.js').Poll<Details>} */
  const poll = useApi('connectors/details', { name });
  const row = poll.data?.row;
  useEffect(() => {
    if (row?.type === 'job') navigate(href(['jobs', name]), { replace: true });
  }, [row?.type]);
  const subtitle = row && html`
    ${pluginLabel(row.plugin)}${row.deployment && html` · part of <a href=${href(['pipelines', row.deployment])}>${row.deployment}</a>`}`;
  return html`
    <${PageHeader} title=${name} crumbs=${CRUMBS} subtitle=${subtitle} status=${row && html`<${Status} state=${row.state} />`}>
      ${row && html`
        <${Actions} name=${name} state=${poll.data?.target} deployment=${row.deployment} onDeleted=${() => navigate(href(['connectors']))} />`}
    <//>
    ${poll.error instanceof ApiError && poll.error.status === 404 ? html`<${Missing} name=${name} />` : html`
      <${Loaded} poll=${poll}>${(/** @type {Details} */ details) => html`<${Content} details=${details} />`}<//>`}`;
}
