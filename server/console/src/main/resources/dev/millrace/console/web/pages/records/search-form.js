import { Button, Checkbox, html, SelectField, setQuery, TextField, useEffect, useState } from '../../ui/index.js';
import { FORMATS } from './payload.js';

/** @typedef {Record<string, string | undefined>} Query */

const KEYS = ['from', 'at', 'partition', 'key', 'filter', 'keyFormat', 'valueFormat', 'uncommitted'];

const STARTS = [
  { value: '', label: 'Newest' },
  { value: 'oldest', label: 'Oldest' },
  { value: 'offset', label: 'Offset' },
  { value: 'time', label: 'Time' },
];

const LOCAL_TIME = /^\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:\d\d(\.\d{1,3})?)?)?$/;

/**
 * Returns the search that the address's query stands for.
 * @param {Query} query
 * @returns {import('./feed.js').Search}
 */
export function searchOf({ from, at, partition, key, filter, keyFormat, valueFormat, uncommitted }) {
  const start = { oldest: { offset: '0' }, offset: { offset: at ?? '0' }, time: { time: at ?? '1h' } }[from ?? ''];
  return { ...start, partition, key, filter, keyFormat, valueFormat, uncommitted: Boolean(uncommitted) };
}

/**
 * Gives a time of the browser's zone its offset, so that a link means the same moment elsewhere.
 * @param {string} typed
 */
function withZone(typed) {
  const time = new Date(typed.length > 10 ? typed.replace(' ', 'T') : `${typed}T00:00`);
  // A date that does not exist would roll over. It stays as typed, and the server refuses it.
  const exists = LOCAL_TIME.test(typed) && time.getDate() === Number(typed.slice(8, 10));
  return exists ? time.toISOString().replace('.000Z', 'Z') : typed;
}

/** @type {(count: number, any: string) => {value: string, label: string}[]} */
export const partitionChoices = (count, any) =>
  [{ value: '', label: any }, ...Array.from({ length: count }, (_, i) => ({ value: String(i), label: String(i) }))];

/** @param {{query: Query, partitions: number, onSearch: () => void}} props */
export function SearchForm({ query, partitions, onSearch }) {
  const applied = Object.fromEntries(KEYS.map(key => [key, query[key] ?? '']));
  const [draft, setDraft] = useState(applied);
  const [hasOptions, showOptions] = useState(Boolean(applied.keyFormat || applied.valueFormat || applied.uncommitted));
  useEffect(() => setDraft(applied), [JSON.stringify(applied)]);

  /** @param {Record<string, string>} values */
  function apply(values) {
    setDraft(values);
    setQuery({ ...values, at: values.from === 'time' ? withZone(values.at.trim()) : values.at.trim() }, { replace: false });
    onSearch();
  }
  /** @param {string} key */
  const typed = key => ({ value: draft[key], onChange: (/** @type {string} */ value) => setDraft({ ...draft, [key]: value }) });
  /** @param {string} key */
  const chosen = key => ({ value: draft[key], onChange: (/** @type {string} */ value) => apply({ ...draft, [key]: value }) });
  const formats = FORMATS.map(each => each.value === 'auto' ? { ...each, value: '' } : each);

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    apply(draft);
  }
  return html`
    <form class="record-search" role="search" onSubmit=${submit}>
      <${SelectField} label="Start at" options=${STARTS} value=${draft.from}
        onChange=${(/** @type {string} */ from) => apply({ ...draft, from, at: { offset: '0', time: '1h' }[from] ?? '' })} />
      ${draft.from === 'offset' && html`<${TextField} label="Offset" inputmode="numeric" pattern="\\s*\\d{1,18}\\s*" ...${typed('at')} />`}
      ${draft.from === 'time' && html`<div class="wide"><${TextField} label="Time or age" placeholder="2026-03-01 12:00, or 15m" ...${typed('at')} /></div>`}
      <${SelectField} label="Partition" options=${partitionChoices(partitions, 'All')} ...${chosen('partition')} />
      <${TextField} label="Key" mono placeholder="any" ...${typed('key')} />
      <div class="widest"><${TextField} label="Filter" mono placeholder="value.amount > 100 && value.country == 'NO'" ...${typed('filter')} /></div>
      <${Button} type="submit" icon="search">Search<//>
      <${Button} icon="filter" label="Formats and transactions" aria-pressed=${hasOptions} onClick=${() => showOptions(!hasOptions)} />
      ${hasOptions && html`
        <div class="record-search options">
          <${SelectField} label="Read keys as" options=${formats} ...${chosen('keyFormat')} />
          <${SelectField} label="Read values as" options=${formats} ...${chosen('valueFormat')} />
          <${Checkbox} label="Include open and aborted transactions" checked=${Boolean(draft.uncommitted)}
            onChange=${(/** @type {boolean} */ on) => apply({ ...draft, uncommitted: on ? 'true' : '' })} />
        </div>`}
    </form>`;
}
