import {
  Button, CodeHelp, Empty, format, href, html, loadStyles, missingRole, navigate, Notice, PageHeader, SearchBox, Section, Segmented, setQuery,
  Status, Tabs, useApi, useQuery,
} from '../../ui/index.js';
import { Actions } from '../connectors/actions.js';
import { History } from '../connectors/history.js';
import { LastVerification, OperationButtons, RunningOperations } from '../operations/operations.js';
import { Current } from './current.js';
import { Lineage } from './lineage.js';
import { partsOf, statusOf, titleOf, toneOf } from './model.js';
import { Panel } from './panel.js';
import { PipelineGraph } from './pipeline-graph.js';
import { Tables, TableTrouble } from './tables.js';
import { View } from './view.js';

await loadStyles(import.meta.resolve('./pipelines.css'));

/** @typedef {import('./model.js').Pipeline} Pipeline */
/** @typedef {import('./model.js').Summary} Summary */
/** @typedef {import('./model.js').TableVerdict} TableVerdict */

const GRAPHS = [{ value: 'parts', label: 'Parts' }, { value: 'lineage', label: 'Lineage' }];

/** @param {{summary: Summary}} props */
function Troubles({ summary: { troubles, states } }) {
  const more = (states.FAILED ?? 0) + (states.RETRYING ?? 0) + (states.STALLED ?? 0) - troubles.length;
  return troubles.length > 0 && html`
    <${Notice} tone=${toneOf(troubles[0].health.state)}>
      ${troubles.map(({ name, label, health }) => html`
        <p key=${name} class="trouble clamp" title=${health.cause}>
          <strong>${label} ${health.state === 'FAILED' ? 'has failed' : `is ${health.state.toLowerCase()}`}:</strong> ${health.cause}
          ${health.since !== null && html`<span class="muted"> Since ${format.time(health.since)}.</span>`}
        </p>`)}
      ${more > 0 && html`<p class="muted">and ${format.count(more, 'more part')}</p>`}
      <${CodeHelp} codes=${troubles.flatMap(part => part.codes)} />
    <//>`;
}

/** @param {{summary: Summary}} props */
function Figures({ summary }) {
  const figures = [
    ['Read', format.rate(summary.readPerSecond)],
    ['Written', format.rate(summary.writtenPerSecond)],
    ['Lag', format.compact(summary.lag)],
    ['Failed records', html`<span class=${summary.failedRecords > 0 ? 'toned warn' : ''}>${format.compact(summary.failedRecords)}</span>`],
  ];
  return html`
    <span class="pipeline-figures">
      <span>${partsOf(summary)}</span>
      ${figures.map(([label, value]) => html`<span>${label} <strong>${value}</strong></span>`)}
    </span>`;
}

/**
 * The search and the pages of a pipeline that is too large for one graph.
 * @param {{pipeline: Pipeline, search: string}} props
 */
function Pager({ pipeline: { page, pages, parts, members }, search }) {
  /** @param {number} to counts from 0 */
  const turn = to => () => setQuery({ page: to ? to + 1 : null, part: null, topic: null }, { replace: false });
  return html`
    <div class="row">
      <${SearchBox} label="Find a connector or topic" value=${search} onChange=${(/** @type {string} */ q) => setQuery({ q, page: null })} />
      <span class="grow" />
      <span class="muted">${parts.length} of ${format.count(members.length, 'part')}, page ${page + 1} of ${pages}</span>
      <${Button} icon="left" label="Previous page" disabled=${page === 0} onClick=${turn(page - 1)} />
      <${Button} icon="right" label="Next page" disabled=${page + 1 === pages} onClick=${turn(page + 1)} />
    </div>`;
}

/** @param {{pipeline: Pipeline, tables: TableVerdict[], search: string}} props */
function Graphs({ pipeline, tables, search }) {
  const { name, types } = pipeline.summary;
  const form = useQuery().graph === 'lineage' && types.job ? 'lineage' : 'parts';
  const toggle = types.job && html`<${Segmented} label="Graph" options=${GRAPHS} value=${form} onChange=${(/** @type {string} */ graph) => setQuery({ graph })} />`;
  return html`
    <${Section} title="Graph" actions=${toggle}>
      ${form === 'lineage' ? html`<${Lineage} name=${name} tables=${tables} />` : html`
        ${(pipeline.pages > 1 || search) && html`<${Pager} pipeline=${pipeline} search=${search} />`}
        ${pipeline.parts.length ? html`<${PipelineGraph} pipeline=${pipeline} />` : html`<${Empty} icon="search" title="No connector or topic has this in its name" />`}`}
    <//>`;
}

/** @param {{pipeline: Pipeline, tables: TableVerdict[], search: string}} props */
function Live({ pipeline, tables, search }) {
  const { summary, views } = pipeline;
  return html`
    ${summary.name !== null && html`<${RunningOperations} name=${summary.name} />`}
    <${Tables} tables=${tables} />
    <${Graphs} pipeline=${pipeline} tables=${tables} search=${search} />
    <${Panel} pipeline=${pipeline} />
    ${summary.name !== null && html`
      <${LastVerification} name=${summary.name} actions=${html`<${OperationButtons} name=${summary.name} types=${Object.keys(summary.types)} />`} />`}
    ${views.length > 0 && missingRole('administer') ? html`
      <${Notice}>The results of the pipeline's queries need the role administer: ${views.join(', ')}.<//>` : views.length > 0 && html`
      <div class="views">${views.map((title, i) => html`<${View} key=${`${i} ${title}`} pipeline=${summary.name} index=${i} title=${title} />`)}</div>`}`;
}

/**
 * A pipeline with its tables, its live graph, its views and its history.
 * @param {{name?: string | null, alone?: boolean, onDeleted?: () => void}} props without a name,
 *     the connectors that belong to no pipeline; alone if there is no other
 */
export default function PipelinePage({ name = null, alone, onDeleted = () => navigate(href([])) }) {
  const { q = '', page } = useQuery();
  const poll = useApi('pipelines/graph', { name, q, page: Math.max(0, (Number.parseInt(page ?? '', 10) || 1) - 1) },
    { intervalMs: 1000, keep: true, awaitsContent: true });
  const tables = useApi('pipelines/tables', { name }, { awaitsContent: true });
  const crumbs = alone ? [] : [{ label: 'Pipelines', href: href([]) }];
  /** @param {Pipeline} pipeline */
  function draw(pipeline) {
    const { summary, local, members } = pipeline;
    const live = () => html`
      <${Current} poll=${tables}>${(/** @type {TableVerdict[]} */ all) => html`<${Live} pipeline=${pipeline} tables=${all} search=${q} />`}<//>`;
    return html`
      <${PageHeader} title=${titleOf(name)} crumbs=${crumbs}
          subtitle=${html`<${Figures} summary=${summary} />`}
          status=${html`<${Status} ...${statusOf(summary)} />`}>
        ${name !== null && html`<${Actions} kind="pipeline" name=${name} parts=${members} ofRun=${local} onDeleted=${onDeleted} />`}
      <//>
      <${Troubles} summary=${summary} />
      <${TableTrouble} summary=${summary} />
      ${name === null || local ? live() : html`
        <${Tabs} tabs=${[
          { id: 'overview', label: 'Overview', render: live },
          { id: 'history', label: 'History', render: () => html`<${History} name=${name} kind="pipeline" />` },
        ]} />`}`;
  }
  return html`${!poll.data && html`<${PageHeader} title=${titleOf(name)} crumbs=${crumbs} />`}<${Current} poll=${poll}>${draw}<//>`;
}
