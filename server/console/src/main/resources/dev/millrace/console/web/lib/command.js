import { about } from './about.js';
import { SERVER } from './api.js';

const DEFAULT_URL = /^http:\/\/(127\.0\.0\.1|localhost):8083$/;
const DEFAULT_BROKERS = /^(127\.0\.0\.1|localhost):9092$/;

/** Control characters, and those that reorder text or are invisible. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}]/gu;

/**
 * Quotes one argument for bash and zsh.
 * @param {unknown} value
 */
export function quote(value) {
  const text = String(value);
  if (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(text)) return text;
  if (text.search(UNPRINTABLE) < 0) return `'${text.replaceAll("'", "'\\''")}'`;
  const escaped = text.replace(/['\\]/g, '\\$&').replace(UNPRINTABLE, character => character === '\n' ? '\\n'
    : [...new TextEncoder().encode(character)].map(byte => `\\x${byte.toString(16).padStart(2, '0')}`).join(''));
  return `$'${escaped}'`;
}

/** Returns the address of the node's schema registry; null if it has none, or the commands' default. */
export const otherRegistry = () => !about.registryUrl || DEFAULT_URL.test(about.registryUrl) ? null : about.registryUrl;

/** @param {'worker' | 'brokers' | 'none'} via */
function address(via) {
  const url = SERVER.href.replace(/\/$/, '');
  if (via === 'worker' && !DEFAULT_URL.test(url)) return { url };
  if (via === 'brokers' && !DEFAULT_BROKERS.test(about.bootstrapServers)) return { 'bootstrap-servers': about.bootstrapServers };
  return {};
}

/**
 * Returns a command for the user's shell: command('offsets reset', [name], { 'dry-run': true }).
 * @param {string} name
 * @param {unknown[]} [args]
 * @param {Record<string, unknown>} [options] true is a flag; false, null and undefined are left out; an array repeats the option
 * @param {{via?: 'worker' | 'brokers' | 'none', input?: string}} [more] via chooses between --url and
 *     --bootstrap-servers, which appear unless they have their defaults; input is a line for standard input
 */
export function command(name, args = [], options = {}, { via = 'worker', input } = {}) {
  const flags = Object.entries({ ...options, ...address(via) }).flatMap(([option, values]) => [values].flat()
    .filter(value => value !== undefined && value !== null && value !== false)
    .map(value => value === true ? `--${option}` : `--${option}${String(value).startsWith('-') ? '=' : ' '}${quote(value)}`));
  const words = args.some(each => String(each).startsWith('-'))
    ? [...flags, '--', ...args.map(quote)]
    : [...args.map(quote), ...flags];
  return (input === undefined ? '' : `printf '%s\\n' ${quote(input)} | `) + ['millrace', name, ...words].join(' ');
}
