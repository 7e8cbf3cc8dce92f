import { Empty, format, href, html, navigate, PagedTable, PageHeader } from '../../ui/index.js';
import { RegisterButton, typeLabel } from './register.js';

/** @typedef {{subject: string, version: number | null, id: number | null, type: string | null}} Row */

/** @type {import('../../ui/table.js').Column<Row>[]} */
const COLUMNS = [
  { key: 'subject', label: 'Subject', render: row => html`<a href=${href(['schemas', row.subject])}>${row.subject}</a>` },
  { key: 'type', label: 'Type', secondary: true, render: row => row.type && typeLabel(row.type) },
  { key: 'version', label: 'Latest version', numeric: true },
  { key: 'id', label: 'Id', numeric: true },
];

/** @param {import('./register.js').Registered} registered */
const openVersion = ({ subject, version }) => navigate(href(['schemas', subject], { version }));

export default function Schemas() {
  const empty = html`
    <${Empty} icon="schema" title="No schemas yet">
      Pipelines register theirs when they write Avro.
    <//>`;
  return html`
    <${PageHeader} title="Schemas"><${RegisterButton} onDone=${openVersion} /><//>
    <${PagedTable} route="schemas" label="Subjects" columns=${COLUMNS} rowKey=${(/** @type {Row} */ row) => row.subject} intervalMs=${10_000}
      empty=${empty} summary=${(/** @type {{total: number, compatibility: string}} */ { total, compatibility }) => html`
        <p class="muted">${format.count(total, 'subject')} · the registry's compatibility level is ${compatibility}</p>`} />`;
}
