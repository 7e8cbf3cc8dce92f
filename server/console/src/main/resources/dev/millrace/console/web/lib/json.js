/** A number whose digits a JavaScript number would change. Arithmetic and comparisons use the nearest one. */
export class ExactNumber {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
  }

  toString() {
    return this.text;
  }

  /** @param {string} hint */
  [Symbol.toPrimitive](hint) {
    return hint === 'string' ? this.text : Number(this.text);
  }
}

/** @typedef {number | ExactNumber} Numeric */

/** Strings, numbers, words and punctuation. */
export const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*|[a-z]+|[{}[\],:]/g;

/** Marks numbers while they pass the browser's JSON functions as strings. Random, so that no record contains it. */
const MARK = `exact-${crypto.getRandomValues(new Uint32Array(3)).join('-')}:`;

/** @param {string} number */
function significantDigits(number) {
  return number.replace(/e.*/i, '').replace(/\D/g, '').replace(/^0+|0+$/g, '');
}

/** @param {string} number as written; 12.50 is a decimal with a scale, while 12.0 is the usual form of a double */
function changesAsDouble(number) {
  return /\.\d+0$/.test(number)
    || (/^-?\d+$/.test(number) && !Number.isSafeInteger(Number(number)))
    || significantDigits(number) !== significantDigits(String(Number(number)));
}

/**
 * Parses JSON. Numbers that would lose digits become an {@link ExactNumber}.
 * @param {string} text
 * @returns {any}
 */
export function parseJson(text) {
  const plain = JSON.parse(text);
  const marked = text.replace(JSON_TOKEN, token =>
    /^[-\d]/.test(token) && changesAsDouble(token) ? `"${MARK}${token}"` : token);
  return marked.length === text.length ? plain : JSON.parse(marked, (_, value) =>
    typeof value === 'string' && value.startsWith(MARK) ? new ExactNumber(value.slice(MARK.length)) : value);
}

/**
 * Writes JSON with all digits of an {@link ExactNumber} or a bigint.
 * @param {unknown} value
 * @param {number} [indent]
 */
export function stringifyJson(value, indent) {
  const marked = JSON.stringify(value ?? null, (_, each) =>
    each instanceof ExactNumber || typeof each === 'bigint' ? MARK + String(each) : each, indent);
  return marked.replace(new RegExp(`"${MARK}([^"]*)"`, 'g'), '$1');
}
