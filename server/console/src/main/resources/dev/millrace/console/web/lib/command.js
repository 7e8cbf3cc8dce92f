import { about } from './about.js';
import { SERVER } from './api.js';
import { session } from './session.js';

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

const OWN_URL = SERVER.href.replace(/\/$/, '');

/**
 * A login file may have addresses of its own, even those of another cluster. So with logins, no address is a default.
 * @type {(pattern: RegExp, value: string) => boolean}
 */
const isDefault = (pattern, value) => session.user === null && pattern.test(value);

/** Returns the address of the node's schema registry; null if it has none, or the commands' default. */
export function otherRegistry() {
  const url = about.registryUrl || OWN_URL;
  return !about.registry || isDefault(DEFAULT_URL, url) ? null : url;
}

/** @param {'worker' | 'brokers' | 'none'} via */
function address(via) {
  if (via === 'worker' && !isDefault(DEFAULT_URL, OWN_URL)) return { url: OWN_URL };
  if (via === 'brokers' && !isDefault(DEFAULT_BROKERS, about.bootstrapServers)) return { 'bootstrap-servers': about.bootstrapServers || null };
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

/**
 * Returns the command that gives the page's user a role.
 * @param {import('./session.js').Role} role
 */
export function roleCommand(role) {
  // The command would take the start of a name with a colon for a type.
  return command('users role', [session.user?.includes(':') ? `User:${session.user}` : session.user, role], {}, { via: 'brokers' });
}

/**
 * Returns the command that grants a right which the server has named as missing.
 * @param {string} user
 * @param {{operation: string, type: string, name: string}} right
 */
export function grantCommand(user, { operation, type, name }) {
  return command('acls grant', [user], { operation, [type]: type === 'cluster' || name }, { via: 'brokers' });
}
