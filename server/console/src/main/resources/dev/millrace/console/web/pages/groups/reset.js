import {
  ActionDialog, api, Button, ErrorNotice, figure, format, html, Loading, Notice, SelectField, Table, TextField, usePoll, useState,
} from '../../ui/index.js';
import { brokerCommand } from '../cluster/shared.js';

/** @typedef {import('./table.js').Group} Group */
/** @typedef {{topic: string, partition: number, distance: number | null, note: string | null}} Move */

const PLACES = [
  { value: 'earliest', label: 'The start' },
  { value: 'latest', label: 'The end' },
  { value: 'time', label: 'A time' },
  { value: 'offset', label: 'An offset' },
  { value: 'shift', label: 'A shift from the present offsets' },
];

/**
 * The field of each place that needs a value, and the options for a valid one.
 * @type {Record<string, {field: object, options: (text: string) => object | false} | undefined>}
 */
const VALUES = {
  time: {
    field: { label: 'Time', type: 'datetime-local', step: 1, hint: 'In the time zone of this browser' },
    options: text => !Number.isNaN(Date.parse(text)) && { to: new Date(text).toISOString().replace('.000', '') },
  },
  offset: { field: { label: 'Offset', inputmode: 'numeric' }, options: text => /^\d+$/.test(text) && { to: text } },
  shift: { field: { label: 'Shift', hint: '-100 reads 100 offsets again' }, options: text => /^[+-]?\d+$/.test(text) && { shift: text } },
};

const PLAN_ROWS_MAX = 200;

/** @param {Move} move */
function effect({ distance, note }) {
  const words = distance === null ? 'new offset' : Number(distance) === 0 ? 'stays'
    : `${distance < 0 ? 'replays' : 'skips'} ${format.number(Math.abs(distance))}`;
  return html`<span class=${Number(distance) > 0 ? 'toned warn' : ''}>${words}</span>${note && html`<span class="muted">; ${note}</span>`}`;
}

/** @type {import('../../ui/table.js').Column<any>[]} */
const PLAN_COLUMNS = [
  { key: 'topic', label: 'Topic', class: 'breaks' },
  { key: 'partition', label: 'Partition', numeric: true },
  figure('from', 'From', format.number, { secondary: true }),
  figure('to', 'To', format.number),
  { key: 'distance', label: 'Effect', render: effect },
];

/** @param {{members: number}} props */
export function HasMembers({ members }) {
  return html`
    <${Notice} tone="warn">
      The group has ${format.count(members, 'member')}. Stop its consumers first, or the sink or job that they belong to.
    <//>`;
}

/** @param {{plan: import('../../lib/poll.js').Poll<Move[] | null>}} props */
function Plan({ plan: { data: moves, error, loading } }) {
  if (error) return html`<${ErrorNotice} error=${error} />`;
  if (loading) return html`<${Loading} label="Dry run…" />`;
  return moves && html`
    <div>
      <p class="caption">Dry run: ${format.count(moves.length, 'partition')}${moves.length > PLAN_ROWS_MAX && `; these are the first ${PLAN_ROWS_MAX}`}</p>
      <${Table} label="Dry run" columns=${PLAN_COLUMNS} rows=${moves.slice(0, PLAN_ROWS_MAX)} />
    </div>`;
}

/** @param {{group: Group, onClose: () => void}} props */
function ResetDialog({ group: { name, members, topics }, onClose }) {
  const [place, setPlace] = useState('earliest');
  const [text, setText] = useState('');
  const [topic, setTopic] = useState('');
  const [numbers, setNumbers] = useState('');
  const value = VALUES[place];
  const target = value ? value.options(text.trim()) : { to: place };
  const partitions = numbers.split(/[\s,]+/).filter(Boolean);
  const wrongPartitions = partitions.some(number => !/^\d{1,9}$/.test(number));
  const reset = !members && target && !wrongPartitions && { ...target, topics: topic ? [topic] : [], partitions: partitions.map(Number) };
  /** @type {(dryRun: boolean, signal?: AbortSignal) => Promise<Move[]>} */
  const send = (dryRun, signal) => api.post('groups/reset', { ...reset, dryRun }, { query: { name }, signal });
  const plan = usePoll(async signal => reset ? send(true, signal) : null, [JSON.stringify(reset)], { intervalMs: 0 });
  return html`
    <${ActionDialog} title="Reset the offsets of ${name}" size="wide" confirm="Reset" danger onClose=${onClose} run=${() => send(false)}
        disabled=${!plan.data || Boolean(plan.error)} done=${(/** @type {Move[]} */ moves) => `${name} is reset in ${format.count(moves.length, 'partition')}`}
        command=${brokerCommand('groups reset', [name], { ...target, topic: topic || null, partition: partitions })}>
      <div class="fields-row">
        <${SelectField} label="Move to" options=${PLACES} value=${place} onChange=${(/** @type {string} */ chosen) => { setPlace(chosen); setText(''); }} />
        ${value && html`<${TextField} key=${place} value=${text} onChange=${setText} ...${value.field} />`}
        <${SelectField} label="Topic" options=${[{ value: '', label: 'All' }, ...Object.keys(topics)]} value=${topic} onChange=${setTopic} />
        <${TextField} label="Partitions" placeholder="All" value=${numbers} onChange=${setNumbers} error=${wrongPartitions && 'Expected numbers, such as 0, 2'} />
      </div>
      ${members ? html`<${HasMembers} members=${members} />` : html`<${Plan} plan=${plan} />`}
    <//>`;
}

/** @param {{group: Group}} props */
export function ResetOffsets({ group }) {
  const [open, setOpen] = useState(false);
  return Object.keys(group.topics).length > 0 && html`
    <${Button} icon="undo" needs="operate" onClick=${() => setOpen(true)}>Reset offsets<//>
    ${open && html`<${ResetDialog} group=${group} onClose=${() => setOpen(false)} />`}`;
}
