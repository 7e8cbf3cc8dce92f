import {
  ActionDialog, api, command, format, html, Loading, messageOf, Notice, Segmented, SelectField, Table, TextField, usePoll, useState,
} from '../../ui/index.js';
import { useSettled } from './shared.js';

/** @typedef {{name: string, listing: import('./offsets.js').Listing, onClose: () => void}} Props */
/** @typedef {{moves: {partition: string, from: string, to: string, effect: string}[], notes: string[], errors: string[]}} Outcome */

const MOVES_SHOWN_MAX = 200;
const MOVE_COLUMNS = [
  { key: 'partition', label: 'Partition' },
  { key: 'from', label: 'From' },
  { key: 'to', label: 'To' },
  { key: 'effect', label: 'Effect' },
];
const PLACES = [
  { value: 'earliest', label: 'Earliest' }, { value: 'latest', label: 'Latest' }, { value: 'time', label: 'Time' },
  { value: 'offset', label: 'Offset' },
];

/** @param {Outcome} plan */
function Plan({ moves, notes }) {
  return html`
    <div>
      <p class="caption">Dry run: ${format.count(moves.length, 'partition changes', 'partitions change')}</p>
      ${moves.length > 0 && html`<${Table} label="Dry run" columns=${MOVE_COLUMNS} rows=${moves.slice(0, MOVES_SHOWN_MAX)} />`}
      ${moves.length > MOVES_SHOWN_MAX && html`<p class="muted small">The table has the first ${MOVES_SHOWN_MAX}.</p>`}
    </div>
    ${notes.map(note => html`<${Notice} tone="warn">${note}<//>`)}`;
}

/**
 * Shows the dry run of a change, and then makes it.
 * @param {object} props further ones go to the ActionDialog
 * @param {object | null} props.request null while a field is empty
 * @param {import('../../lib/preact.js').Children} [props.children]
 */
function ChangeDialog({ request, children, ...action }) {
  const wanted = JSON.stringify(request);
  const planned = useSettled(wanted);
  /** @type {import('../../lib/poll.js').Poll<Outcome | null>} */
  const plan = usePoll(
    async signal => planned === 'null' ? null : api.post('connectors/offsets', { ...JSON.parse(planned), dryRun: true }, { signal }),
    [planned], { intervalMs: 0 });
  const pending = plan.loading || planned !== wanted;
  async function run() {
    /** @type {Outcome} */
    const outcome = await api.post('connectors/offsets', request);
    if (outcome.errors.length) throw new Error(outcome.errors.join('; '));
    return outcome;
  }
  return html`
    <${ActionDialog} ...${action} size="wide" danger run=${run} disabled=${pending || !plan.data || Boolean(plan.error)}
        done=${(/** @type {Outcome} */ { moves }) => moves.length ? 'The offsets are changed' : 'The offsets were already there'}>
      ${children}
      ${pending ? html`<${Loading} label="Dry run…" />`
        : plan.error ? html`<${Notice} tone="bad">${messageOf(plan.error)}<//>` : plan.data && html`<${Plan} ...${plan.data} />`}
      <p class="muted">The connector stops meanwhile. Its present offsets are saved for an undo, which takes back no written records.</p>
    <//>`;
}

/**
 * Returns the fields that select partitions of a sink, and their selection.
 * @param {import('./offsets.js').Listing} listing
 */
function usePartitionChoice({ sink, rows }) {
  const [topic, setTopic] = useState('');
  const [partition, setPartition] = useState('');
  const read = rows.flatMap(row => row.topic === null ? [] : [{ topic: row.topic, number: row.partition.slice(row.topic.length + 1) }]);
  const topics = [...new Set(read.map(each => each.topic))];
  const numbers = [...new Set(read.filter(each => !topic || each.topic === topic).map(each => each.number))];
  const all = { value: '', label: 'All' };
  /** @param {string} chosen */
  function chooseTopic(chosen) {
    setTopic(chosen);
    setPartition('');
  }
  return {
    request: { topics: topic ? [topic] : [], partitions: partition ? [Number(partition)] : [] },
    options: { topic: topic || null, partition: partition || null },
    fields: sink && html`
      <div class="fields-row">
        <${SelectField} label="Topic" value=${topic} options=${[all, ...topics]} onChange=${chooseTopic} />
        <${SelectField} label="Partition" value=${partition} options=${[all, ...numbers]} onChange=${setPartition} />
      </div>`,
  };
}

/** @param {Props} props */
export function MoveDialog({ name, listing, onClose }) {
  const [place, setPlace] = useState('earliest');
  const [text, setText] = useState('');
  const choice = usePartitionChoice(listing);
  const time = new Date(text);
  const to = place === 'time' ? time.toJSON() : place === 'offset' ? text.trim() : place;
  /** @param {string} chosen */
  function choosePlace(chosen) {
    setPlace(chosen);
    setText('');
  }
  return html`
    <${ChangeDialog} title="Move the offsets of ${name}?" confirm="Move" request=${to ? { name, kind: 'MOVE', to, ...choice.request } : null}
        command=${command('offsets set', [name], { to: to || 'PLACE', ...choice.options })} onClose=${onClose}>
      <${Segmented} label="New place" value=${place} options=${PLACES} onChange=${choosePlace} />
      ${place === 'time' && html`<${TextField} label="Local time" type="datetime-local" step="1" value=${text} onChange=${setText} />`}
      ${place === 'offset' && html`<${TextField} label="New offset" inputmode="numeric" value=${text} onChange=${setText} />`}
      ${choice.fields}
    <//>`;
}

/** @param {Props} props */
export function EditDialog({ name, listing, onClose }) {
  const [document, setDocument] = useState(listing.document);
  return html`
    <${ChangeDialog} title="Edit the offsets of ${name}" confirm="Change" request=${{ name, kind: 'EDIT', document }}
        command=${command('offsets set', [name], { file: 'offsets.json' })} onClose=${onClose}>
      <${TextField} label="Offsets" mono rows=${10} value=${document} onChange=${setDocument}
        hint="The source's plugin defines their form. An offset of null removes it. For the command, save this as offsets.json." />
    <//>`;
}

/** @param {Props} props */
export function ResetDialog({ name, listing, onClose }) {
  const choice = usePartitionChoice(listing);
  return html`
    <${ChangeDialog} title="Reset the offsets of ${name}?" confirm="Reset" request=${{ name, kind: 'RESET', ...choice.request }}
        command=${command('offsets reset', [name], choice.options)} onClose=${onClose}>
      <p>The connector then starts as a new one does, and may write its records a second time.</p>
      ${choice.fields}
    <//>`;
}

/** @param {{name: string, change: number, onClose: () => void}} props */
export function UndoDialog({ name, change, onClose }) {
  return html`
    <${ChangeDialog} title="Restore the offsets before change ${change}?" confirm="Undo" request=${{ name, kind: 'UNDO', change }}
      command=${command('offsets undo', [name], { change })} onClose=${onClose} />`;
}
