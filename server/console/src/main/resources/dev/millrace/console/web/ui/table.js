import { html } from '../lib/preact.js';
import { shown } from './figures.js';
import { Icon } from './icon.js';

/** @typedef {import('../lib/preact.js').Children} Children */

/**
 * @template R
 * @typedef {object} Column
 * @property {string} key the row's property, and the name for sorting
 * @property {string} label empty for a column of buttons
 * @property {(row: R) => unknown} [render] the cell; by default the property
 * @property {boolean} [numeric] aligns to the right, and sorts the largest first
 * @property {boolean} [sortable]
 * @property {boolean} [secondary] left out on a narrow screen
 * @property {string} [class]
 */

/**
 * @template R
 * @typedef {object} TableProps
 * @property {string} label names the rows, such as Topics
 * @property {Column<R>[]} columns
 * @property {(row: R) => unknown} [rowKey]
 * @property {(row: R) => void} [onRowClick] also for the Enter key; the arrow keys move between such rows
 * @property {(row: R) => boolean} [isSelected]
 * @property {(row: R) => Children} [details] drawn below the row, if it returns something
 * @property {Children} [empty] drawn instead of a table without rows
 */

/**
 * Returns the column of a figure. Zeros and unknown figures are faint.
 * @param {string} key also the name for sorting
 * @param {string} label
 * @param {(value: any) => string} text
 * @param {{property?: string, secondary?: boolean}} [options] property is the row's, if it differs from the key
 * @returns {Column<any>}
 */
export function figure(key, label, text, { property = key, secondary } = {}) {
  return { key, label, secondary, numeric: true, sortable: true,
    render: row => Number(row[property]) ? text(row[property]) : html`<span class="faint">${text(row[property])}</span>` };
}

/** @param {Column<any>} column */
function classes(column) {
  return [column.numeric && 'numeric', column.secondary && 'secondary', column.class].filter(Boolean).join(' ');
}

/** @param {{column: Column<any>, sort?: string, onSort?: (sort: string) => void}} props */
function Heading({ column, sort, onSort }) {
  const { key, label } = column;
  if (!onSort || !column.sortable) return html`<th scope="col" class=${classes(column)}>${label || html`<span class="visually-hidden">Action</span>`}</th>`;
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
 * Returns whether a click means its row: links and buttons keep their own meaning, and text can be selected.
 * @param {MouseEvent} event
 */
function isOnRow({ target, currentTarget }) {
  const control = /** @type {Element} */ (target).closest('a, button, input, select, dialog');
  const selects = getSelection()?.type === 'Range' && getSelection()?.containsNode(/** @type {Node} */ (target), true);
  return !selects && !(/** @type {Element} */ (currentTarget).contains(control));
}

/**
 * Lets a whole row follow the link in its first cell.
 * @param {MouseEvent & {currentTarget: HTMLElement}} event
 */
function followLink(event) {
  if (isOnRow(event)) /** @type {HTMLElement | null} */ (event.currentTarget.querySelector(':scope > :first-child > a'))?.click();
}

/**
 * Returns the properties of a row that can be activated.
 * @param {() => void} activate
 * @param {boolean} first the Tab key stops only at this row
 */
function clickable(activate, first) {
  return {
    tabIndex: first ? 0 : -1,
    onClick: (/** @type {MouseEvent} */ event) => isOnRow(event) && activate(),
    onKeyDown: (/** @type {KeyboardEvent & {currentTarget: HTMLElement}} */ event) => {
      const row = event.currentTarget;
      const step = { Enter: 0, ArrowUp: -1, ArrowDown: 1 }[event.key];
      if (step === undefined || event.target !== row) return;
      event.preventDefault();
      const rows = /** @type {HTMLElement[]} */ ([...row.parentElement?.querySelectorAll(':scope > [tabindex]') ?? []]);
      if (step) rows[rows.indexOf(row) + step]?.focus();
      else activate();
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
                ...${onRowClick ? clickable(() => onRowClick(row), i === 0) : { onClick: followLink }}>${cells}</tr>`,
              ...below ? [html`<tr key=${`details ${key}`} class="details"><td colspan=${columns.length}>${below}</td></tr>`] : [],
            ];
          })}
        </tbody>
      </table>
    </div>`;
}
