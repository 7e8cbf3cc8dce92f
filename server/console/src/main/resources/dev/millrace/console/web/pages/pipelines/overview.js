import { Command, command, Empty, format, href, html, LocalTable, PageHeader, Status, useApi, useState } from '../../ui/index.js';
import { troubleText } from '../connectors/shared.js';
import { Current } from './current.js';
import { partsOf, pipelineLink, statusOf, tableTrouble, titleOf, toneOf } from './model.js';
import PipelinePage from './pipeline.js';

/** @typedef {import('./model.js').Summary} Summary */

/** @type {import('../../ui/table.js').Column<Summary>[]} */
const COLUMNS = [
  { key: 'name', label: 'Pipeline', render: row => html`<a href=${pipelineLink(row.name)}>${titleOf(row.name)}</a>` },
  { key: 'state', label: 'State', render: row => html`<${Status} ...${statusOf(row)} />` },
  { key: 'types', label: 'Parts', secondary: true, class: 'muted', render: partsOf },
  { key: 'readPerSecond', label: 'Read', numeric: true, secondary: true, render: row => format.rate(row.readPerSecond) },
  { key: 'writtenPerSecond', label: 'Written', numeric: true, secondary: true, render: row => format.rate(row.writtenPerSecond) },
  { key: 'lag', label: 'Lag', numeric: true, render: row => format.compact(row.lag) },
  { key: 'failedRecords', label: 'Failed records', numeric: true, secondary: true, render: row => format.compact(row.failedRecords) },
];

/** @param {Summary} pipeline */
function troubles(pipeline) {
  const { name, troubles: parts } = pipeline;
  const table = tableTrouble(pipeline);
  if (table && parts.length === 0) return html`<p class="truncate toned bad" title=${table.text}>${table.subject}: ${table.text}</p>`;
  return parts.length > 0 && parts.map(part => html`
    <p class="truncate" title=${part.health.cause}>
      <a href=${pipelineLink(name, { part: part.name })}>${part.label}</a>${': '}
      <span class="toned ${toneOf(part.health.state)}">${troubleText(part.health)}: ${part.health.cause}</span>
    </p>`);
}

function Start() {
  return html`
    <${PageHeader} title="Pipelines" />
    <div class="card">
      <${Empty} icon="pipeline" title="No pipeline runs here yet">
        <ol class="steps">
          <li>Write a small one, with two sources, a job and a sink.<${Command} text=${command('init', ['shop'], {}, { via: 'none' })} /></li>
          <li>Deploy it. It appears here as a live graph.<${Command} text=${command('apply', ['shop'])} /></li>
        </ol>
        <p>Or <a href=${href(['connectors'], { new: 1 })}>create a connector</a> in a form, or look at the <a href=${href(['topics'])}>topics</a>.</p>
      <//>
    </div>`;
}

/** @param {{onDeleted: () => void}} props */
function All({ onDeleted }) {
  /** @param {Summary[]} all */
  function draw(all) {
    if (all.length === 0) return html`<${Start} />`;
    if (all.length === 1) return html`<${PipelinePage} key=${all[0].name} name=${all[0].name} alone onDeleted=${onDeleted} />`;
    return html`
      <${PageHeader} title="Pipelines" />
      <${LocalTable} label="Pipelines" columns=${COLUMNS} rows=${all} rowKey=${(/** @type {Summary} */ row) => pipelineLink(row.name)} details=${troubles} />`;
  }
  return html`<${Current} poll=${useApi('pipelines', {}, { awaitsContent: true })}>${draw}<//>`;
}

/** The page that the console opens on: all pipelines, or the only one. It starts over when that one is deleted. */
export default function Overview() {
  const [deletions, setDeletions] = useState(0);
  return html`<${All} key=${deletions} onDeleted=${() => setDeletions(deletions + 1)} />`;
}
