import { ExactNumber, parseJson, stringifyJson } from '../../ui/index.js';

/** With more names than this, the values and the headers get one column each. */
const COLUMNS_MAX = 500;

/** The starts of a formula, also after blanks and in their full-width forms. */
const FORMULA = /^[\s\p{Cc}\p{Cf}]*[=+\-@\uFF1D\uFF0B\uFF0D\uFF20]|^[\t\r\n]/u;

/** A spreadsheet that expects semicolons or tabs ignores the quotes within a line, and starts a cell there. */
const INNER_FORMULA = /([;\t\r\n])(?=[ "]*[=+\-@\uFF1D\uFF0B\uFF0D\uFF20])/g;

/** @param {unknown} value */
function cell(value) {
  if (value === null || value === undefined) return '';
  if (typeof value === 'number' || typeof value === 'boolean' || value instanceof ExactNumber) return String(value);
  const text = (typeof value === 'string' ? value : stringifyJson(value)).replace(INNER_FORMULA, "$1'");
  return `"${FORMULA.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`;
}

/** @param {unknown} value */
const hasFields = value => typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof ExactNumber);

/**
 * Returns a record's cells by their columns.
 * @param {any} record
 * @param {boolean} spreads whether each field and header has a column
 */
function cells(record, spreads) {
  const time = new Date(record.timestamp ?? NaN);
  /** @type {Map<string, unknown>} */
  const row = new Map([
    ['partition', record.partition],
    ['offset', record.offset],
    ['timestamp', Number.isNaN(time.getTime()) ? record.timestamp : time.toISOString()],
    ['key', record.key],
  ]);
  if (spreads && hasFields(record.value)) {
    Object.entries(record.value).forEach(([name, field]) => row.set(`value.${name}`, field));
  } else if (record.value !== null) {
    row.set('value', record.value);
  }
  const names = new Set(record.headers.map((/** @type {{name: string}} */ header) => header.name));
  if (spreads && names.size === record.headers.length) {
    for (const header of record.headers) row.set(`header.${header.name}`, header.value);
  } else if (names.size) {
    row.set('headers', record.headers);
  }
  return row;
}

/**
 * Returns the lines of a CSV file in which a spreadsheet finds no formula. It starts with a byte order mark.
 * @param {string[]} lines of millrace tail
 * @param {boolean} [spreads]
 * @returns {string[]}
 */
export function toCsv(lines, spreads = true) {
  const rows = lines.map(line => cells(parseJson(line), spreads));
  const columns = [...new Set(['partition', 'offset', 'timestamp', 'key', ...rows.flatMap(row => [...row.keys()])])];
  if (columns.length > COLUMNS_MAX) return toCsv(lines, false);
  return [`\uFEFF${columns.map(cell).join(',')}\r\n`, ...rows.map(row => `${columns.map(column => cell(row.get(column))).join(',')}\r\n`)];
}
