import {
  Button, Command, command, Empty, format, href, html, PagedTable, PageHeader, Segmented, setQuery, Status, Tile, Tiles, useQuery,
} from '../../ui/index.js';
import { NewConnector } from './new.js';
import { shortName } from './shared.js';

/** @typedef {import('./shared.js').Row} Row */

const TYPES = [{ value: '', label: 'All' }, { value: 'source', label: 'Sources' }, { value: 'sink', label: 'Sinks' }];

/** @param {Row} row */
function errors({ failedRecords, warnings }) {
  if (Number(failedRecords) > 0) return html`<span class="toned warn">${format.count(failedRecords, 'record')}</span>`;
  return warnings > 0 ? html`<span class="toned warn">${format.count(warnings, 'warning')}</span>` : null;
}

/** @type {import('../../ui/table.js').Column<Row>[]} */
const COLUMNS = [
  {
    key: 'name', label: 'Name', sortable: true, render: row => html`
      <a class="connector-name" href=${href(['connectors', row.name])}>${row.name}</a>
      ${row.error && html`<span class="connector-error small toned bad">${row.error}</span>`}`,
  },
  { key: 'state', label: 'State', sortable: true, render: row => html`<${Status} state=${row.state} />` },
  { key: 'plugin', label: 'Plugin', sortable: true, secondary: true, render: row => html`<span class="muted">${shortName(row.plugin)}</span>` },
  {
    key: 'deployment', label: 'Pipeline', sortable: true, secondary: true,
    render: row => row.deployment && html`<a href=${href(['pipelines', row.deployment])}>${row.deployment}</a>`,
  },
  {
    key: 'tasks', label: 'Tasks', numeric: true, sortable: true, secondary: true, render: row => row.failedTasks > 0
      ? html`<span class="toned bad">${row.failedTasks} of ${row.tasks} failed</span>`
      : row.runningTasks === row.tasks ? row.tasks : `${row.runningTasks} of ${row.tasks}`,
  },
  { key: 'rate', label: 'Rate', numeric: true, sortable: true, secondary: true, render: row => format.rate(row.rate) },
  { key: 'lag', label: 'Lag', numeric: true, sortable: true, render: row => row.lag === null ? null : format.number(row.lag) },
  { key: 'errors', label: 'Errors', numeric: true, sortable: true, secondary: true, render: errors },
];

/** @param {{counts: {all: number, running: number, failed: number, resting: number}}} answer */
function summary({ counts }) {
  return counts.all > 0 && html`
    <${Tiles}>
      <${Tile} label="Connectors" value=${format.number(counts.all)} />
      <${Tile} label="Running" value=${format.number(counts.running)} />
      <${Tile} label="With failures" value=${format.number(counts.failed)} tone=${counts.failed ? 'bad' : undefined} />
      <${Tile} label="Paused or stopped" value=${format.number(counts.resting)} />
    <//>`;
}

export default function Connectors() {
  const query = useQuery();
  if (query.new) return html`<${NewConnector} plugin=${query.plugin} />`;
  const type = query.type ?? '';
  const empty = html`
    <${Empty} icon="connector" title="No ${type || 'connector'}s">
      Create one here, or deploy a pipeline.<${Command} text=${command('apply', ['pipeline.yaml'])} />
    <//>`;
  const toolbar = html`
    <${Segmented} label="Type" value=${type} options=${TYPES} onChange=${(/** @type {string} */ to) => setQuery({ type: to, page: null })} />`;
  return html`
    <${PageHeader} title="Connectors">
      <${Button} kind="primary" icon="plus" href=${href(['connectors'], { new: 1 })}>New connector<//>
    <//>
    <${PagedTable} label="Connectors" route="connectors" query=${{ type }} sort="state" columns=${COLUMNS}
      rowKey=${(/** @type {Row} */ row) => row.name} summary=${summary} toolbar=${toolbar} empty=${empty} />`;
}
