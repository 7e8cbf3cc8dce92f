import { format, html, Table, useMemo } from '../../ui/index.js';
import { fieldsOf, PayloadLine } from './payload.js';
import { placeOf } from './record-details.js';

/** @typedef {import('./feed.js').ShownRecord} ShownRecord */

/** A record's details have its further fields. */
const FIELDS_MAX = 40;

/** @param {number} timestamp */
function shortTime(timestamp) {
  const [day, time] = format.timeWithMs(timestamp).split(' ');
  const today = format.time(Date.now()).startsWith(day);
  return timestamp < 0 ? null : html`<span title="${day} ${time}">${today ? time : `${day} ${time?.slice(0, 8) ?? ''}`}</span>`;
}

/** @param {{payload: import('./feed.js').Payload | null, absent: string}} props */
function Cell(props) {
  return useMemo(() => html`<div class="truncate"><${PayloadLine} ...${props} /></div>`, [props.payload]);
}

/** @param {string} json a text loses its quotes, and keeps the escapes of control characters */
function fieldCell(json) {
  const text = json.startsWith('"') ? json.replace(/\\(["\\])|"/g, '$1') : json;
  return html`<div class="truncate mono ${json === 'null' ? 'faint' : ''}">${text}</div>`;
}

/**
 * Returns a column for each field if all values have a schema, else one for the whole value.
 * @param {ShownRecord[]} rows
 * @returns {import('../../ui/table.js').Column<ShownRecord>[]}
 */
function valueColumns(rows) {
  const whole = (/** @type {ShownRecord} */ row) => html`<${Cell} payload=${row.value} absent="tombstone" />`;
  const fields = new Map(rows.map(row => [row, row.value ? fieldsOf(row.value) : new Map()]));
  const names = [...new Set([...fields.values()].flatMap(each => [...each?.keys() ?? []]))];
  if (!names.length || [...fields.values()].includes(null)) return [{ key: 'value', label: 'Value', class: 'record-value', render: whole }];
  return names.slice(0, FIELDS_MAX).map((name, i) => ({
    key: `value.${name}`, label: name, class: 'record-field',
    render: row => !row.value && i === 0 ? whole(row) : fieldCell(fields.get(row)?.get(name) ?? (row.cut ? '…' : '')),
  }));
}

/**
 * Records, one line each. Further properties go to the table.
 * @param {{rows: ShownRecord[]}} props
 */
export function RecordTable({ rows, ...table }) {
  /** @type {import('../../ui/table.js').Column<ShownRecord>[]} */
  const columns = [
    { key: 'time', label: 'Time', class: 'nowrap muted record-time', secondary: true, render: row => shortTime(row.timestamp) },
    { key: 'place', label: 'Offset', numeric: true, render: row => html`<span class="faint">${row.partition}:</span>${String(row.offset)}` },
    { key: 'key', label: 'Key', class: 'record-key', render: row => html`<${Cell} payload=${row.key} absent="none" />` },
    ...valueColumns(rows),
  ];
  const hasKeys = rows.some(row => row.key);
  return html`
    <div class="records">
      <${Table} label="Records" columns=${columns.filter(column => hasKeys || column.key !== 'key')} rows=${rows} rowKey=${placeOf} ...${table} />
    </div>`;
}
