import { format, html, Table, useMemo } from '../../ui/index.js';
import { PayloadLine } from './payload.js';
import { placeOf } from './record-details.js';

/** @typedef {import('./feed.js').ShownRecord} ShownRecord */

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
    { key: 'value', label: 'Value', class: 'record-value', render: row => html`<${Cell} payload=${row.value} absent="tombstone" />` },
  ];
  const hasKeys = rows.some(row => row.key);
  return html`
    <div class="records">
      <${Table} label="Records" columns=${columns.filter(column => hasKeys || column.key !== 'key')} rows=${rows} rowKey=${placeOf} ...${table} />
    </div>`;
}
