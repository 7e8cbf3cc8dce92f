import { breakable, figure, format, href, html, PagedTable, Status, Tile, Tiles } from '../../ui/index.js';
import { pluginLabel, troubleText } from './shared.js';

/** @typedef {import('./shared.js').Row} Row */
/** @typedef {{all: number, running: number, failed: number, resting: number}} Counts */

/** @param {Row} row */
function errors({ failedRecords, warnings }) {
  if (Number(failedRecords) > 0) return html`<span class="toned warn">${format.count(failedRecords, 'record')}</span>`;
  return warnings > 0 ? html`<span class="toned warn">${format.count(warnings, 'warning')}</span>` : null;
}

/** @type {import('../../ui/table.js').Column<Row>[]} */
const COLUMNS = [
  {
    key: 'name', label: 'Name', sortable: true, class: 'breaks', render: row => html`
      <a href=${href([row.type === 'job' ? 'jobs' : 'connectors', row.name])}>${breakable(row.name)}</a>
      ${row.error && html`<span class="clamp small toned bad">${troubleText(row)}: ${row.error}</span>`}`,
  },
  { key: 'state', label: 'State', sortable: true, render: row => html`<${Status} state=${row.state} />` },
  { key: 'plugin', label: 'Plugin', sortable: true, secondary: true, class: 'muted nowrap', render: row => pluginLabel(row.plugin) },
  {
    key: 'deployment', label: 'Pipeline', sortable: true, secondary: true,
    render: row => row.deployment && html`<a href=${href(['pipelines', row.deployment])}>${row.deployment}</a>`,
  },
  {
    key: 'tasks', label: 'Tasks', numeric: true, sortable: true, secondary: true, render: row => row.failedTasks > 0
      ? html`<span class="toned bad">${row.failedTasks} of ${row.tasks} failed</span>`
      : row.runningTasks === row.tasks ? row.tasks : `${row.runningTasks} of ${row.tasks}`,
  },
  figure('rate', 'Rate', format.rate, { secondary: true }),
  figure('lag', 'Lag', format.number),
  { key: 'errors', label: 'Errors', numeric: true, sortable: true, secondary: true, render: errors },
];

const JOB_COLUMNS = COLUMNS.filter(({ key }) => key !== 'plugin')
  .map(column => column.key === 'tasks' ? { ...column, label: 'Instances' } : column);

/**
 * @param {string} label
 * @param {Counts} counts
 */
function summary(label, counts) {
  return counts.all > 0 && html`
    <${Tiles}>
      <${Tile} label=${label} value=${format.number(counts.all)} />
      <${Tile} label="Running" value=${format.number(counts.running)} />
      <${Tile} label="With failures" value=${format.number(counts.failed)} tone=${counts.failed ? 'bad' : undefined} />
      <${Tile} label="Paused or stopped" value=${format.number(counts.resting)} />
    <//>`;
}

/**
 * Lists sources and sinks, or with the type job the jobs. Failed ones come first.
 * @param {{type: string}} props further ones go to the PagedTable
 */
export function ConnectorTable({ type, ...table }) {
  const label = type === 'job' ? 'Jobs' : 'Connectors';
  return html`
    <${PagedTable} ...${table} label=${label} route="connectors" query=${{ type }} sort="state" columns=${type === 'job' ? JOB_COLUMNS : COLUMNS}
      rowKey=${(/** @type {Row} */ row) => row.name} summary=${(/** @type {{counts: Counts}} */ { counts }) => summary(label, counts)} />`;
}
