import { Button, Command, command, Empty, href, html, Needs, PageHeader, Segmented, setQuery, useQuery } from '../../ui/index.js';
import { NewConnector } from './new.js';
import { ConnectorTable } from './table.js';

const TYPES = [{ value: '', label: 'All' }, { value: 'source', label: 'Sources' }, { value: 'sink', label: 'Sinks' }];

export default function Connectors() {
  const query = useQuery();
  if (query.new) return html`<${Needs} role="administer"><${NewConnector} plugin=${query.plugin} /><//>`;
  const type = query.type ?? '';
  const empty = html`
    <${Empty} icon="connector" title="No ${type || 'connector'}s yet">
      Create one here, or deploy a pipeline.<${Command} text=${command('apply', ['pipeline.yaml'])} />
    <//>`;
  const toolbar = html`
    <${Segmented} label="Type" value=${type} options=${TYPES} onChange=${(/** @type {string} */ to) => setQuery({ type: to, page: null })} />`;
  return html`
    <${PageHeader} title="Connectors">
      <${Button} kind="primary" icon="plus" needs="administer" href=${href(['connectors'], { new: 1 })}>New connector<//>
    <//>
    <${ConnectorTable} type=${type} toolbar=${toolbar} empty=${empty} />`;
}
