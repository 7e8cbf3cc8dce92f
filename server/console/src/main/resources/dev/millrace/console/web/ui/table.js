import { html } from '../lib/preact.js';
import { shown } from './figures.js';
import { Icon } from './icon.js';

/** @typedef {import('../lib/preact.js').Children} Children */

/**
 * @template R
 * @typedef {object} Column
 * @property {string} key the row's property, and the name for sorting
 * @property {string} label
 * @property {(row: R) => unknown} [render] the cell; by default the property
 * @property {boolean} [numeric] aligns to the right, and sorts the largest first
 * @property {boolean} [sortable]
 * @property {boolean} [secondary] left out on a phone
 * @property {string} [class]
 */

/**
 * @template R
 * @typedef {object} TableProps
 * @property {string} label names the rows, such as Topics
 * @property {Column<R>[]} columns
 * @property {(row: R) => unknown} [rowKey]
 * @property {(row: R) => void} [onRowClick] also for the Enter key
 * @property {(row: R) => boolean} [isSelected]
 * @property {(row: R) => Children} [details] drawn below the row, if it returns something
 * @property {Children} [empty] drawn instead of a table without rows
 */

/** @param {Column<any>} column */
function classes(column) {
  return [column.numeric && 'numeric', column.secondary && 'secondary', column.class].filter(Boolean).join(' ');
}

/** @param {{column: Column<any>, sort?: string, onSort?: (sort: string) => void}} props */
function Heading({ column, sort, onSort }) {
  const { key, label } = column;
  if (!onSort || !column.sortable) return html`<th scope="col" class=${classes(column)}>${label}</th>`;
  const order = sort === key ? 'ascending' : sort === `-${key}` ? 'descending' : undefined;
  const descendsNext = order ? order === 'ascending' : column.numeric;
  return html`
    <th scope="col" class=${classes(column)} aria-sort=${order}>
      <button type="button" onClick=${() => onSort(descendsNext ? `-${key}` : key)}>
        ${label}${order && html`<${Icon} name=${order === 'ascending' ? 'up' : 'down'} />`}
      </button>
    </th>`;
}

/**
 * Returns the properties of a row that can be activated. Its links and buttons keep their own meaning.
 * @param {() => void} activate
 */
function clickable(activate) {
  return {
    tabIndex: 0,
    onClick: (/** @type {MouseEvent} */ event) => {
      if (!(/** @type {Element} */ (event.target).closest('a, button, input, select, dialog'))) activate();
    },
    onKeyDown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' || event.target !== event.currentTarget) return;
      event.preventDefault();
      activate();
    },
  };
}

/**
 * Draws all given rows.
 * @template R
 * @param {TableProps<R> & {rows: R[], sort?: string, onSort?: (sort: string) => void}} props sort is a key, with a minus
 *     for descending
 */
export function Table({ label, columns, rows, rowKey, onRowClick, isSelected, details, empty, sort, onSort }) {
  if (!rows.length && empty) return html`<div class="table-box">${empty}</div>`;
  return html`
    <div class="table-box">
      <table class="table" aria-label=${label}>
        <thead><tr>${columns.map(column => html`<${Heading} column=${column} sort=${sort} onSort=${onSort} />`)}</tr></thead>
        <tbody>
          ${rows.flatMap((row, i) => {
            const key = String(rowKey ? rowKey(row) : i);
            const below = details?.(row);
            const cells = columns.map(column => html`
              <td class=${classes(column)}>${shown(column.render ? column.render(row) : /** @type {any} */ (row)[column.key])}</td>`);
            return [
              html`<tr key=${`row ${key}`} class=${isSelected?.(row) ? 'selected' : undefined}
                ...${onRowClick && clickable(() => onRowClick(row))}>${cells}</tr>`,
              ...below ? [html`<tr key=${`details ${key}`} class="details"><td colspan=${columns.length}>${below}</td></tr>`] : [],
            ];
          })}
        </tbody>
      </table>
    </div>`;
}
