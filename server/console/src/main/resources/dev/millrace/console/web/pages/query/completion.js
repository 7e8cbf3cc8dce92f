import { api } from '../../ui/index.js';
import { ifNotIn } from '../../vendor/editor/autocomplete.js';
import { SQLDialect } from '../../vendor/editor/lang-sql.js';

/** @typedef {{name: string, type?: string}} Column */

/** The library's list for PostgreSQL has hundreds of everyday names, such as id and name. */
const KEYWORDS = `all and any array as asc between by case cast create cross desc distinct else end except exists filter from full group having
  ilike in inner intersect interval is join lateral left like limit not offset on or order outer over partition recursive right select table
  then to union user using values view when where window with`.split(/\s+/);

export const DIALECT = SQLDialect.define({ keywords: KEYWORDS.join(' '), types: 'bigint boolean date integer jsonb numeric text timestamp' });

const TABLES_MAX = 200;
const TABLE = /\b(?:from|join)\s+((?:"[^"]+"|[\w.])+)/gi;

/** @param {string} name */
export const quoted = name => /^[a-z_][a-z\d_]*$/.test(name) && !KEYWORDS.includes(name) ? name : `"${name.replaceAll('"', '""')}"`;

/** @param {string} topic */
export const tableName = topic => topic.split('.').every(part => quoted(part) === part) ? topic : `"${topic}"`;

/** @param {string} q */
async function topics(q) {
  /** @type {{items: {name: string}[]} | null} */
  const found = await api.get('topics', { query: { q, limit: TABLES_MAX } });
  return found?.items.map(({ name }) => name) ?? [];
}

/**
 * @param {string} table may lack the first parts of its topic, or have a schema in their place
 * @returns {Promise<Column[]>}
 */
async function columnsOf(table) {
  const last = table.slice(table.lastIndexOf('.') + 1).toLowerCase();
  const names = await topics(last);
  const topic = names.includes(table) ? table : names.find(name => `.${name}`.toLowerCase().endsWith(`.${last}`));
  return topic ? api.get('records/columns', { query: { topic } }) : [];
}

/**
 * Offers tables after FROM and JOIN, and elsewhere the columns of the query's tables. A failed request offers nothing: Run reports its cause.
 * @param {import('../../vendor/editor/autocomplete.js').CompletionContext} context
 */
async function names(context) {
  const table = context.state.sliceDoc(0, context.pos).match(/\b(?:from|join)\s+([\w.-]*)$/i)?.[1];
  if (table !== undefined) {
    const found = await topics(table).catch(() => []);
    return { from: context.pos - table.length, options: found.map(label => ({ label, apply: tableName(label), boost: 1 })) };
  }
  const word = context.matchBefore(/[a-z_]\w*/i);
  // A single letter is often an alias, which Enter must not replace.
  if (!context.explicit && !context.matchBefore(/[a-z_][\w.]+/i)) return null;
  const tables = new Set([...context.state.doc.toString().matchAll(TABLE)].map(([, name]) => name.replaceAll('"', '')));
  const columns = await Promise.all([...tables].map(name => columnsOf(name).catch(() => [])));
  const options = columns.flat().map(({ name, type }) => ({ label: name, apply: quoted(name), detail: type, boost: 1 }));
  return { from: word?.from ?? context.pos, options, validFor: /^\w*$/ };
}

export const COMPLETIONS = [ifNotIn(['String', 'QuotedIdentifier', 'LineComment', 'BlockComment'], names)];
