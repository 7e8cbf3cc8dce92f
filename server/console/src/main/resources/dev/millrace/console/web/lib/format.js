/** @typedef {import('./json.js').Numeric | null | undefined} Figure */

/** Stands for a figure that is not known. */
export const UNKNOWN = '–';

const GROUPED = new Intl.NumberFormat('en-US', { maximumFractionDigits: 2 });
const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 });
const THREE_DIGITS = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 3 });
const BYTE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];

/**
 * @param {(value: number) => string} format
 * @returns {(value: Figure) => string}
 */
const known = format => value => value === null || value === undefined || Number.isNaN(Number(value))
  ? UNKNOWN : format(Number(value));

/**
 * 1,234,567, with all digits of a large integer.
 * @param {Figure} value
 */
export function number(value) {
  return /^-?\d+$/.test(String(value)) ? GROUPED.format(BigInt(String(value))) : known(GROUPED.format)(value);
}

/** 1.23M */
export const compact = known(value => value > 0 && value < 0.01 ? '<0.01' : (value < 1 ? GROUPED : COMPACT).format(value));

/** 1.23K/s */
export const rate = known(value => `${compact(value)}/s`);

/** 12.3%, of a share between 0 and 1. */
export const percent = known(value => `${(value * 100).toFixed(1).replace(/\.0$/, '')}%`);

/** 1.23 MB */
export const bytes = known(value => {
  const rounded = Number(value.toPrecision(3));
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log10(Math.max(1, Math.abs(rounded))) / 3));
  return `${THREE_DIGITS.format(power ? rounded / 1000 ** power : Math.round(value))} ${BYTE_UNITS[power]}`;
});

/** 1.23 MB/s */
export const byteRate = known(value => `${bytes(value)}/s`);

/** 250 ms, 4.2 s, 3 min, 2 h 5 min or 3 d, of milliseconds. */
export const duration = known(ms => {
  const minutes = Math.floor(ms / 60_000);
  if (ms < 999.5) return `${THREE_DIGITS.format(ms)} ms`;
  if (minutes < 1) return `${ms < 10_000 ? Math.floor(ms / 100) / 10 : Math.floor(ms / 1000)} s`;
  if (minutes < 60) return `${minutes} min`;
  if (minutes < 48 * 60) return `${Math.floor(minutes / 60)} h${minutes % 60 ? ` ${minutes % 60} min` : ''}`;
  return `${GROUPED.format(Math.floor(minutes / (24 * 60)))} d`;
});

/** 2026-03-01 14:05:09.120 in the browser's zone, of milliseconds since 1970. */
export const timeWithMs = known(ms => {
  const local = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000);
  return Number.isNaN(local.getTime()) ? String(ms) : local.toISOString().replace('T', ' ').slice(0, -1);
});

/** 2026-03-01 14:05:09 */
export const time = known(ms => timeWithMs(ms).replace(/\.\d{3}$/, ''));

/** 3 min ago */
export const ago = known(ms => Date.now() - ms < 2000 ? 'just now' : `${duration(Math.floor((Date.now() - ms) / 1000) * 1000)} ago`);

/**
 * 1 record, 2 records.
 * @param {Figure} value
 * @param {string} noun
 * @param {string} [plural]
 */
export function count(value, noun, plural = `${noun}s`) {
  return `${number(value)} ${Number(value) === 1 ? noun : plural}`;
}
