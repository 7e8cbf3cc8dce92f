import {
  Button, Empty, ExactNumber, figure, format, html, Loaded, LocalTable, path, Section, Table, useApi, useState,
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
  figure('start', 'Start', format.number, { secondary: true }),
  figure('end', 'End', format.number, { secondary: true }),
  figure('lag', 'Lag', format.number),
];

const OF_SOURCE = [{ key: 'partition', label: 'Partition', class: 'mono breaks' }, { key: 'offset', label: 'Offset', class: 'mono breaks' }];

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
      render: ({ number }) => html`
        <${Button} kind="quiet" icon="undo" label="Undo change ${number}" needs="operate" onClick=${() => onUndo(number)}>Undo<//>`,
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
  const poll = useApi('connectors/offsets', { name }, { awaitsContent: true });
  const [open, setOpen] = useState(/** @type {{dialog: unknown, listing?: Listing, change?: number} | null} */ (null));
  /** @param {Listing} listing */
  function committed(listing) {
    const toolbar = html`
      <span class="muted grow">Committed offsets</span>
      <${Button} icon="edit" needs="operate" onClick=${() => setOpen({ dialog: listing.sink ? MoveDialog : EditDialog, listing })}>
        ${listing.sink ? 'Move offsets' : 'Edit offsets'}
      <//>
      <${Button} icon="undo" needs="operate" onClick=${() => setOpen({ dialog: ResetDialog, listing })}>Reset offsets<//>`;
    const empty = html`
      <${Empty} title="No offsets">${listing.sink ? 'None of the sink\'s topics exists.' : 'The source has committed none yet.'}<//>`;
    return html`<${LocalTable} label="Partitions" columns=${listing.sink ? OF_SINK : OF_SOURCE} rows=${listing.rows} toolbar=${toolbar} empty=${empty} />`;
  }
  return html`
    <${Loaded} poll=${poll}>${committed}<//>
    <${Changes} name=${name} onUndo=${(/** @type {number} */ change) => setOpen({ dialog: UndoDialog, change })} />
    ${open && html`<${open.dialog} name=${name} listing=${open.listing} change=${open.change} onClose=${() => setOpen(null)} />`}`;
}
