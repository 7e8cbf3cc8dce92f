import * as format from '../lib/format.js';
import { ExactNumber } from '../lib/json.js';
import { useApi } from '../lib/poll.js';
import { html } from '../lib/preact.js';
import { setQuery, useQuery } from '../lib/router.js';
import { Button } from './button.js';
import { SearchBox } from './fields.js';
import { Empty, Loaded } from './states.js';
import { Table } from './table.js';

/** @typedef {import('../lib/preact.js').Children} Children */

/**
 * @template R
 * @typedef {import('./table.js').TableProps<R> & {sort?: string, prefix?: string, pageRows?: number, toolbar?: Children}} ListProps sort is
 *     the default order; prefix separates the address's keys of two lists on a page; toolbar stands beside the search
 */

const PAGE_ROWS = 50;

/** A shorter list in the page has no search. */
const SEARCHED_ROWS_MIN = 10;

/**
 * Keeps the search, the order and the page in the address.
 * @param {{sort?: string, prefix?: string, pageRows?: number}} props
 */
function useListState({ sort, prefix = '', pageRows = PAGE_ROWS }) {
  const query = useQuery();
  const page = Number(query[`${prefix}page`]);
  return {
    search: query[`${prefix}q`] ?? '',
    sort: query[`${prefix}sort`] ?? sort,
    offset: Number.isInteger(page) && page > 1 && page < 1e7 ? (page - 1) * pageRows : 0,
    pageRows,
    /** @type {(key: 'q' | 'sort' | 'page', value: unknown) => void} */
    set: (key, value) => setQuery({ [`${prefix}page`]: null, [prefix + key]: value }),
  };
}

/** @typedef {ReturnType<typeof useListState>} ListState */

/** @param {{state: ListState, label: string, searchable?: boolean, toolbar?: Children, children?: Children}} props */
function Toolbar({ state, label, searchable = true, toolbar, children }) {
  return (searchable || toolbar) && html`
    <div class="row toolbar">
      ${searchable && html`
        <${SearchBox} label="Search ${label.toLowerCase()}" value=${state.search} onChange=${(/** @type {string} */ q) => state.set('q', q)} />`}
      ${toolbar}${children}
    </div>`;
}

/** @param {{state: ListState, total: number, items: unknown[], table: ListProps<any>}} props */
function Rows({ state, total, items, table }) {
  const { offset, pageRows, search } = state;
  const page = offset / pageRows + 1;
  /** @param {number} to */
  const turn = to => () => state.set('page', to > 1 ? to : null);
  const empty = total > 0 ? html`<${Empty} title="The list ends before this page"><${Button} onClick=${turn(1)}>First page<//><//>`
    : search ? html`<${Empty} icon="search" title="No matches">Nothing in this list contains “${search}”.<//>`
      : table.empty ?? html`<${Empty} title="No ${table.label.toLowerCase()}" />`;
  return html`
    <${Table} ...${table} rows=${items} empty=${empty} sort=${state.sort} onSort=${(/** @type {string} */ sort) => state.set('sort', sort)} />
    ${total > pageRows && items.length > 0 && html`
      <nav class="row pager" aria-label="Pages">
        <span class="muted">${format.number(offset + 1)}–${format.number(offset + items.length)} of ${format.number(total)}</span>
        <${Button} icon="left" label="Previous page" disabled=${page === 1} onClick=${turn(page - 1)} />
        <${Button} icon="right" label="Next page" disabled=${offset + pageRows >= total} onClick=${turn(page + 1)} />
      </nav>`}`;
}

/**
 * A list that the server searches, sorts and pages. The route takes q, sort, offset and limit, and answers {total, items}.
 * @template R
 * @param {ListProps<R> & {route: string, query?: import('../lib/api.js').Query, intervalMs?: number, summary?: (answer: any) => Children,
 *     note?: (answer: any) => Children}} props summary draws further parts of the answer above the list, and note beside the search
 */
export function PagedTable({ route, query, intervalMs, summary, note, ...table }) {
  const state = useListState(table);
  const poll = useApi(route, { ...query, q: state.search, sort: state.sort, offset: state.offset, limit: state.pageRows },
    { intervalMs, keep: true, awaitsContent: true });
  return html`
    ${poll.data !== undefined && summary?.(poll.data)}
    <div class="list" aria-busy=${poll.loading}>
      <${Toolbar} state=${state} label=${table.label} toolbar=${table.toolbar}>${poll.data && note?.(poll.data)}<//>
      <${Loaded} poll=${poll}>
        ${(/** @type {{total: number, items: R[]}} */ { total, items }) => html`<${Rows} state=${state} total=${total} items=${items} table=${table} />`}
      <//>
    </div>`;
}

const COLLATOR = new Intl.Collator('en', { numeric: true });

/** @type {(a: unknown, b: unknown) => number} */
const compare = (a, b) => [a, b].some(each => typeof each === 'number' || each instanceof ExactNumber)
  ? Number(a ?? -Number.MAX_VALUE) - Number(b ?? -Number.MAX_VALUE)
  : COLLATOR.compare(String(a ?? ''), String(b ?? ''));

/**
 * The same list for rows that the page has loaded. It searches and sorts the rows' properties with the columns' keys.
 * @template {Record<string, any>} R
 * @param {ListProps<R> & {rows: R[], searchable?: boolean}} props
 */
export function LocalTable({ rows, searchable = rows.length >= SEARCHED_ROWS_MIN, ...table }) {
  const state = useListState(table);
  const search = state.search.toLowerCase();
  const found = rows.filter(row => !search
    || table.columns.some(({ key }) => typeof row[key] === 'string' && row[key].toLowerCase().includes(search)));
  if (state.sort) {
    const key = state.sort.replace(/^-/, '');
    found.sort((a, b) => (key === state.sort ? 1 : -1) * compare(a[key], b[key]));
  }
  return html`
    <div class="list">
      <${Toolbar} state=${state} label=${table.label} searchable=${searchable || search !== ''} toolbar=${table.toolbar} />
      <${Rows} state=${state} total=${found.length} items=${found.slice(state.offset, state.offset + state.pageRows)} table=${table} />
    </div>`;
}
