import {
  ApiError, Button, Empty, format, html, JsonView, Loaded, Needs, Notice, SelectField, setQuery, Table, TextField, useApi, useEffect,
  useQuery, useState,
} from '../../ui/index.js';
import { KINDS, MissingWorkers, NoInstance } from './shared.js';

/** @typedef {import('./shared.js').Numeric} Numeric */
/** @typedef {{partition: number, key: string, window: {start: Numeric, end: Numeric} | null, value: string, cut: boolean}} Row */
/**
 * @typedef {object} Answer
 * @property {import('./shared.js').StoreKind | null} kind null if no task has answered
 * @property {boolean} global
 * @property {string | null} keyType
 * @property {number[]} partitions
 * @property {Row[]} rows
 * @property {boolean} complete
 * @property {boolean} settled
 * @property {string[]} missing
 */

/** A longer value stands below its row. */
const INLINE_LENGTH_MAX = 80;

/** @param {{answer: Answer, typed?: string}} props */
function Rows({ answer: { kind, global, rows }, typed }) {
  /** @param {Row} row */
  const isBelow = row => typed !== undefined && row.value.length > INLINE_LENGTH_MAX;
  /** @type {(import('../../ui/table.js').Column<Row> | false)[]} */
  const columns = [
    { key: 'key', label: 'Key', class: 'mono job-text' },
    kind !== 'KEY_VALUE' && { key: 'start', label: 'From', class: 'job-time', render: row => format.timeWithMs(row.window?.start) },
    kind !== 'KEY_VALUE' && { key: 'end', label: 'To', class: 'job-time', secondary: true, render: row => format.timeWithMs(row.window?.end) },
    { key: 'value', label: 'Value', class: 'mono job-text', render: row => isBelow(row) ? '' : html`<span class="job-clamp">${row.value}</span>` },
    !global && { key: 'partition', label: 'Partition', numeric: true, secondary: true },
  ];
  /** @param {Row} row */
  const details = row => isBelow(row) && html`
    <${JsonView} text=${row.value} />${row.cut && html`<p class="muted small">The value is longer than this.</p>`}`;
  /** @param {Row} row */
  const choose = row => setQuery({ key: row.key }, { replace: false });
  return html`
    <${Table} label="Rows" columns=${columns.filter(Boolean)} rows=${rows} details=${details} onRowClick=${typed === undefined ? choose : undefined} />`;
}

/**
 * Says why there are no rows. It calls a key absent only when all tasks have answered.
 * @param {{answer: Answer, typed?: string}} props
 */
function NoRows({ answer: { kind, complete, settled }, typed }) {
  if (!settled) return html`<${Empty} icon="clock" title="Not all tasks have answered">They are busy, restore their stores, or have failed.<//>`;
  if (!kind) return html`<${Empty} icon="database" title="This store can't be read by key">Its operator keeps it in a form of its own.<//>`;
  if (typed === undefined) return html`<${Empty} icon="database" title=${complete ? 'The store is empty' : 'Type a key to see its rows'} />`;
  return html`<${Empty} icon="search" title=${complete ? 'The store has no such key' : 'The latest windows have no such key'} />`;
}

/** @param {{answer: Answer, typed?: string}} props */
function Result({ answer, typed }) {
  const { kind, keyType, rows, complete, settled } = answer;
  if (!rows.length) return html`<${NoRows} answer=${answer} typed=${typed} />`;
  const extent = typed === undefined ? 'Some keys' : complete ? format.count(rows.length, 'row') : `The latest ${format.count(rows.length, 'row')}`;
  return html`
    <p class="muted">${extent}. ${kind && KINDS[kind]} store with keys of type ${keyType}. Uncommitted changes are included.</p>
    <${Rows} answer=${answer} typed=${typed} />
    ${!settled && html`<${Notice} tone="warn">Not all tasks have answered.<//>`}`;
}

/** @param {{name: string, stores: import('./shared.js').Store[]}} props */
function LookUp({ name, stores }) {
  const query = useQuery();
  const store = query.store ?? (stores.find(each => each.kind) ?? stores[0]).name;
  const typed = query.key || undefined;
  const [draft, setDraft] = useState(typed ?? '');
  useEffect(() => setDraft(typed ?? ''), [typed, store]);
  const poll = useApi('jobs/rows', { name, store, key: typed });
  const refusal = poll.error instanceof ApiError && poll.error.status === 400 ? poll.error.message : undefined;
  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    setQuery({ store, key: draft }, { replace: false });
  }
  return html`
    <form class="row job-look-up" onSubmit=${submit}>
      <${SelectField} label="Store" value=${store} options=${stores.map(each => each.name)}
        onChange=${(/** @type {string} */ other) => setQuery({ store: other, key: null })} />
      <${TextField} label="Key" mono value=${draft} onChange=${setDraft} placeholder="Text, a number, or JSON for a key with fields" />
      <${Button} kind="primary" icon="search" type="submit">Look up<//>
    </form>
    ${refusal ? html`<${Notice} tone="bad">${refusal}<//>` : html`
      <${Loaded} poll=${poll}>${(/** @type {Answer} */ answer) => html`
        <${MissingWorkers} missing=${answer.missing} />
        <${Result} answer=${answer} typed=${typed} />`}<//>`}`;
}

/** @param {{name: string, inside: import('./shared.js').Inside}} props */
export function Stores({ name, inside }) {
  if (!inside.operators) return html`<${NoInstance} inside=${inside} />`;
  return inside.stores.length ? html`
    <${Needs} role="administer" why="A store holds the job's data, for which the brokers have no ACL.">
      <${LookUp} name=${name} stores=${inside.stores} />
    <//>` : html`
    <${Empty} icon="database" title="No stores">This job keeps no state.<//>`;
}
