/** @typedef {{columns: {name: string, numeric: boolean}[], values: (string | null)[][], hasMore: boolean}} Rows */

/**
 * @typedef {object} ChartForm a chart for the shape of a result; numbers are indexes of columns
 * @property {'figures' | 'bars' | 'lines'} kind
 * @property {number[]} measures
 * @property {number} label -1 without a column of text
 * @property {number} time -1 without a column of dates
 */

const DATE = /^\d{4}-\d\d-\d\d([ T]\d\d:\d\d|$)/;

/** These numbers name or order a row, and measure nothing. */
const NO_MEASURE = /^(rank|position|year|id|.*[_ ]id)$/i;

const FIGURES_MAX = 6;

const EXPONENTIAL = /^-?\d(\.\d{1,20})?E\+?1?\d$/i;
const PLAIN = new Intl.NumberFormat('en-US', { maximumFractionDigits: 20, useGrouping: false });

/**
 * Returns milliseconds since 1970. A time without a zone is drawn as it is written.
 * @param {string | null} text
 */
export const timeOf = text => Date.parse(String(text).replace(/^[\d-]{10}$/, '$& 00:00').replace(' ', 'T').replace(/(:\d\d(\.\d+)?[+-]\d\d)$/, '$1:00'));

/**
 * Separates the thousands of a number's text, and keeps all its digits. A database may write 50720 as 5.072E+4.
 * @param {string | null} text
 */
export const grouped = text => text?.replace(EXPONENTIAL, number => PLAIN.format(/** @type {any} */ (number)))
  .replace(/^-?\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ','));

/**
 * Chooses the chart that shows each row once, if there is one.
 * @param {Rows} rows
 * @returns {ChartForm | null}
 */
export function chartFormOf({ columns, values }) {
  const indexes = columns.map((_, i) => i);
  const measures = indexes.filter(i => columns[i].numeric && !NO_MEASURE.test(columns[i].name)
    && values.every(row => row[i] === null || Number.isFinite(Number(row[i]))));
  const texts = indexes.filter(i => !columns[i].numeric);
  const time = texts.find(i => values.every(row => DATE.test(String(row[i])) && !Number.isNaN(timeOf(row[i])))) ?? -1;
  const label = texts.find(i => i !== time) ?? -1;
  const distinct = new Set(values.map(row => JSON.stringify([row[time], row[label]]))).size === values.length;
  if (!values.length || !measures.length || !distinct) return null;
  if (label >= 0) {
    const positive = measures.filter(i => values.every(row => Number(row[i]) >= 0));
    return positive.length ? { kind: 'bars', measures: positive, label, time } : null;
  }
  if (values.length > 1) return { kind: 'lines', measures, label, time };
  return measures.length === columns.length && columns.length <= FIGURES_MAX ? { kind: 'figures', measures, label, time } : null;
}
