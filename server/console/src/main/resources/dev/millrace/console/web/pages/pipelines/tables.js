import { breakable, CodeHelp, figure, format, href, html, LocalTable, Notice, Section, Status } from '../../ui/index.js';
import { tableTrouble, verdictOf } from './model.js';

/** @typedef {import('./model.js').TableVerdict} TableVerdict */

/** @type {import('../../ui/table.js').Column<TableVerdict>[]} */
const COLUMNS = [
  { key: 'table', label: 'Table', class: 'breaks', render: row => breakable(row.table ?? '') },
  { key: 'verdict', label: 'Verdict', render: row => html`<${Status} ...${verdictOf(row)} />` },
  { key: 'part', label: 'Written by', secondary: true, class: 'muted' },
  figure('rows', 'Rows', format.number),
  { key: 'as_of', label: 'Shows its source as of', numeric: true, secondary: true, render: row => format.time(row.as_of) },
];

/**
 * Tells of a table that is wrong although its parts run.
 * @param {{summary: import('./model.js').Summary}} props
 */
export function TableTrouble({ summary }) {
  const trouble = tableTrouble(summary);
  return trouble && html`
    <${Notice} tone="bad">
      <p class="trouble"><strong>${trouble.subject}:</strong> ${trouble.text}</p>
      <${CodeHelp} codes=${[trouble.code]} />
    <//>`;
}

/**
 * The verdicts on a pipeline's target tables, the worst first.
 * @param {{tables: TableVerdict[]}} props
 */
export function Tables({ tables }) {
  /** @param {TableVerdict} table */
  const causeOf = ({ cause, trouble }) => cause && html`
    <p class=${trouble ? 'toned bad' : 'muted'}>${cause.text} <a href=${href(['connectors', cause.part])}>Details</a></p>`;
  const current = tables.filter(table => table.verdict === 'current').length;
  return tables.length > 0 && html`
    <${Section} title="Tables" hint="${format.number(current)} of ${format.number(tables.length)} current">
      <${LocalTable} label="Tables" prefix="tables-" pageRows=${10} columns=${COLUMNS} rows=${tables} details=${causeOf}
          rowKey=${(/** @type {TableVerdict} */ row) => `${row.part} ${row.table}`} />
    <//>`;
}
