import {
  Empty, format, html, Notice, Section, Segmented, setQuery, Table, Tile, Tiles, TimeChart, useApi, useQuery,
} from '../../ui/index.js';
import { chartFormOf, grouped, timeOf } from './chart-form.js';
import { Current } from './current.js';
import { RankedBars } from './ranked-bars.js';

/** @typedef {import('./chart-form.js').Rows} Rows */
/** @typedef {import('./chart-form.js').ChartForm} ChartForm */
/** @typedef {{state: 'READY', rows: Rows} | {state: 'ABSENT' | 'FAILED', message: string}} Result */

/** A slow query runs every few seconds, and may take ten. */
const STALE_MS = 30_000;

const FORMS = [{ value: 'chart', label: 'Chart' }, { value: 'table', label: 'Table' }];

/** @param {{title: string, rows: Rows}} props */
function RowTable({ title, rows }) {
  const columns = rows.columns.map(({ name, numeric }, i) => ({ key: String(i), label: name, numeric }));
  return html`<div class="view-table" tabindex="0"><${Table} label=${title} columns=${columns} rows=${rows.values} /></div>`;
}

/** @param {{title: string, rows: Rows, form: ChartForm, measure: number}} props */
function Chart({ title, rows: { columns, values }, form, measure }) {
  if (form.kind === 'bars') return html`<${RankedBars} values=${values} form=${form} measure=${measure} />`;
  if (form.kind === 'figures') return html`<${Tiles}>${columns.map(({ name }, i) => html`<${Tile} label=${name} value=${grouped(values[0][i])} />`)}<//>`;
  const ascending = values.toSorted((one, other) => timeOf(one[form.time]) - timeOf(other[form.time]));
  const line = { label: columns[measure].name, values: ascending.map(row => row[measure] === null ? null : Number(row[measure])) };
  return html`<${TimeChart} key=${line.label} label=${title} timesMs=${ascending.map(row => timeOf(row[form.time]))} series=${[line]} height=${220} />`;
}

/**
 * The live result of a query under show:, as a chart or a table. The address has the user's choices.
 * @param {{pipeline: string, index: number, title: string}} props
 */
export function View({ pipeline, index, title }) {
  const poll = useApi('pipelines/view', { name: pipeline, index }, { intervalMs: 1000 });
  const query = useQuery();
  const [formKey, measureKey] = [`view${index + 1}`, `by${index + 1}`];
  /** @type {Rows | undefined} */
  const rows = poll.data?.value.rows;
  const form = rows && chartFormOf(rows);
  const charted = form && query[formKey] !== 'table';
  const nameOf = (/** @type {number} */ column) => String(rows?.columns[column].name);
  const measure = form?.measures.find(column => nameOf(column) === query[measureKey]) ?? form?.measures[0] ?? -1;
  const isInTitle = charted && measure >= 0 && title.toLowerCase().includes(nameOf(measure).toLowerCase());
  const hint = charted && form.kind !== 'figures' && (form.measures.length === 1 ? !isInTitle && nameOf(measure) : html`
    <select class="measure" aria-label="Column" value=${nameOf(measure)}
        onChange=${(/** @type {{currentTarget: HTMLSelectElement}} */ event) => setQuery({ [measureKey]: event.currentTarget.value })}>
      ${form.measures.map(column => html`<option>${nameOf(column)}</option>`)}
    </select>`);
  const toggle = form && html`
    <${Segmented} label="Form" options=${FORMS} value=${charted ? 'chart' : 'table'}
      onChange=${(/** @type {string} */ chosen) => setQuery({ [formKey]: chosen === 'table' ? chosen : null })} />`;
  /** @param {Result} result */
  function draw(result) {
    if (result.state === 'FAILED') return html`<${Notice} tone="bad" failure=${result.message}>${result.message}<//>`;
    if (result.state !== 'READY') return html`<${Empty} icon="database" title="No rows to show">${result.message}.<//>`;
    const { values, hasMore } = result.rows;
    if (!values.length) return html`<${Empty} icon="table" title="No rows yet">The query is repeated while this page is open.<//>`;
    return html`
      ${charted ? html`<${Chart} title=${title} rows=${rows} form=${form} measure=${measure} />` : html`<${RowTable} title=${title} rows=${rows} />`}
      ${hasMore && html`<p class="muted small">The query has more rows than these first ${format.number(values.length)}.</p>`}`;
  }
  return html`<${Section} card title=${title} hint=${hint} actions=${toggle}><${Current} poll=${poll} staleMs=${STALE_MS}>${draw}<//><//>`;
}
