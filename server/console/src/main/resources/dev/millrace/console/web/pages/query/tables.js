import { Button, ErrorNotice, format, html, SearchBox, useApi, useState } from '../../ui/index.js';
import { quoted, tableName } from './completion.js';

const LISTED_MAX = 50;

/** @typedef {(name: string, query: string) => void} Choose gets a name in SQL, and a whole query that reads it */

/** @param {{topic: string, onChoose: Choose}} props */
function Columns({ topic, onChoose }) {
  /** @type {{data?: import('./completion.js').Column[], error?: unknown}} */
  const { data, error } = useApi('records/columns', { topic }, { intervalMs: 0 });
  if (error) return html`<${ErrorNotice} error=${error} />`;
  return html`
    <div class="query-columns">
      ${data?.map(({ name, type }) => html`
        <${Button} key=${name} kind="quiet" onClick=${() => onChoose(quoted(name), `SELECT ${quoted(name)} FROM ${tableName(topic)}`)}>
          <span>${name}</span><span class="faint small">${type}</span>
        <//>`)}
      ${!data?.length && html`<span class="muted">${data ? 'No record shows its columns' : 'Loading…'}</span>`}
    </div>`;
}

/** @param {{topic: string, onChoose: Choose}} props */
function Topic({ topic, onChoose }) {
  const [open, setOpen] = useState(false);
  return html`
    <div class="query-table">
      <${Button} kind="quiet" icon=${open ? 'down' : 'right'} label="Columns of ${topic}" aria-expanded=${open} onClick=${() => setOpen(!open)} />
      <${Button} kind="quiet" onClick=${() => onChoose(tableName(topic), `SELECT * FROM ${tableName(topic)}`)}>${topic}<//>
    </div>
    ${open && html`<${Columns} topic=${topic} onChoose=${onChoose} />`}`;
}

/**
 * The topics that a query can read, and their columns.
 * @param {{onChoose: Choose}} props
 */
export function Tables({ onChoose }) {
  const [q, setSearch] = useState('');
  /** @type {{total: number, items: {name: string}[]}} */
  const { total, items } = useApi('topics', { q, limit: LISTED_MAX }, { intervalMs: 10_000, keep: true, awaitsContent: true }).data ?? { total: 0, items: [] };
  return html`
    <div class="query-tables" role="group" aria-label="Tables">
      <${SearchBox} label="Find a table" value=${q} onChange=${setSearch} />
      ${items.map(({ name }) => html`<${Topic} key=${name} topic=${name} onChoose=${onChoose} />`)}
      ${total > items.length && html`<span class="muted">and ${format.number(total - items.length)} more</span>`}
    </div>`;
}
