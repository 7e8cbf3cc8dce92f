import {
  api, Button, Empty, ExactNumber, format, html, Loaded, LocalTable, path, Section, Table, useApi, usePoll, useState,
} from '../../ui/index.js';
import { EditDialog, MoveDialog, ResetDialog, UndoDialog } from './offset-dialogs.js';

/** @typedef {import('./shared.js').Numeric} Numeric */
/** @typedef {{partition: string, topic: string | null, offset: string, start: Numeric | null, end: Numeric | null, lag: Numeric | null}} Row */
/** @typedef {{sink: boolean, rows: Row[], document: string}} Listing */
/** @typedef {{number: number, timeMs: number, offsets: unknown[]}} Saved */

/** @type {import('../../ui/table.js').Column<Row>[]} */
const OF_SINK = [
  { key: 'partition', label: 'Partition', sortable: true },
  { key: 'offset', label: 'Offset', numeric: true, render: row => /^\d+$/.test(row.offset) ? format.number(new ExactNumber(row.offset)) : row.offset },
  { key: 'start', label: 'Start', numeric: true, secondary: true, render: row => format.number(row.start) },
  { key: 'end', label: 'End', numeric: true, secondary: true, render: row => format.number(row.end) },
  { key: 'lag', label: 'Lag', numeric: true, sortable: true, render: row => format.number(row.lag) },
];

const OF_SOURCE = [{ key: 'partition', label: 'Partition' }, { key: 'offset', label: 'Offset' }];

/** @param {{name: string, onUndo: (change: number) => void}} props */
function Changes({ name, onUndo }) {
  const history = useApi(path`/deploy/connectors/${name}/history`, {}, { intervalMs: 0 });
  /** @type {import('../../ui/table.js').Column<Saved>[]} */
  const columns = [
    { key: 'number', label: 'Change' },
    { key: 'timeMs', label: 'Time', render: saved => format.time(saved.timeMs) },
    { key: 'offsets', label: 'Partitions', numeric: true, secondary: true, render: saved => saved.offsets.length },
    {
      key: 'undo', label: '', numeric: true,
      render: ({ number }) => html`<${Button} kind="quiet" icon="undo" label="Undo change ${number}" onClick=${() => onUndo(number)}>Undo<//>`,
    },
  ];
  return html`
    <${Loaded} poll=${history}>
      ${(/** @type {{offsets: Saved[]}} */ { offsets }) => offsets.length > 0 && html`
        <${Section} title="Changes" hint="Each has saved the offsets before it">
          <${Table} label="Changes" columns=${columns} rows=${[...offsets].reverse()} />
        <//>`}
    <//>`;
}

/**
 * A connector's committed offsets, and their changes.
 * @param {{name: string}} props
 */
export function Offsets({ name }) {
  const poll = usePoll(async signal => await api.get('connectors/offsets', { query: { name }, signal }) ?? undefined, [name]);
  const [open, setOpen] = useState(/** @type {{dialog: unknown, listing?: Listing, change?: number} | null} */ (null));
  /** @param {Listing} listing */
  function committed(listing) {
    const actions = html`
      <${Button} icon="edit" onClick=${() => setOpen({ dialog: listing.sink ? MoveDialog : EditDialog, listing })}>
        ${listing.sink ? 'Move offsets' : 'Edit offsets'}
      <//>
      <${Button} icon="trash" onClick=${() => setOpen({ dialog: ResetDialog, listing })}>Reset offsets<//>`;
    const empty = html`
      <${Empty} title="No offsets">${listing.sink ? 'None of the sink\'s topics exists.' : 'The source has committed none yet.'}<//>`;
    return html`
      <${Section} title="Committed offsets" actions=${actions}>
        <${LocalTable} label="Partitions" columns=${listing.sink ? OF_SINK : OF_SOURCE} rows=${listing.rows} empty=${empty} />
      <//>`;
  }
  return html`
    <${Loaded} poll=${poll}>${committed}<//>
    <${Changes} name=${name} onUndo=${(/** @type {number} */ change) => setOpen({ dialog: UndoDialog, change })} />
    ${open && html`<${open.dialog} name=${name} listing=${open.listing} change=${open.change} onClose=${() => setOpen(null)} />`}`;
}
