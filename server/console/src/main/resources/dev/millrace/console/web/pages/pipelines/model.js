import { format, href } from '../../ui/index.js';

/**
 * @typedef {object} Part
 * @property {string} name
 * @property {string} label
 * @property {'source' | 'job' | 'sink'} type
 * @property {string} plugin
 * @property {string | null} group
 * @property {{state: string, cause: string | null, since: number | null}} health
 * @property {{records: number, recordsPerSecond: number, lag: number | null, failedRecords: number, lastError: string | null}} throughput
 * @property {string[]} workers
 * @property {string[]} warnings
 * @property {string[]} codes of its problems
 * @property {import('../connectors/mirror.js').Mirror | null} mirror
 */

/** @typedef {{name: string, partitions: number | null, records: number | null, sizeBytes: number | null, recordsPerSecond: number | null}} Topic */

/**
 * @typedef {object} TopicNode one topic, or a group of them
 * @property {string} label
 * @property {string} first
 * @property {number} count
 * @property {Topic[]} topics those that exist
 * @property {{records: number, exact: boolean, ofTable?: boolean} | null} size
 * @property {number | null} recordsPerSecond
 * @property {string[]} writers
 * @property {string[]} rejecters
 * @property {string[]} readers
 */

/**
 * @typedef {object} TableVerdict
 * @property {string} part its sink
 * @property {string | null} table null for a part that feeds no table
 * @property {'stopped' | 'incomplete' | 'failing' | 'loading' | 'behind' | 'current'} verdict
 * @property {boolean} trouble whether it needs attention
 * @property {{part: string, code: string | null, text: string} | null} cause
 * @property {number | null} rows
 * @property {number | null} as_of the time of the source's state that it shows
 */

/**
 * @typedef {object} Summary
 * @property {string | null} name null for the connectors that belong to no pipeline
 * @property {string} state
 * @property {Record<string, number>} states
 * @property {Record<string, number | undefined>} types
 * @property {Part[]} troubles
 * @property {TableVerdict | null} worstTable
 * @property {number} readPerSecond
 * @property {number} writtenPerSecond
 * @property {number | null} lag
 * @property {number} failedRecords
 */

/**
 * @typedef {object} Pipeline
 * @property {Summary} summary
 * @property {boolean} local whether it has no history, as that of a run
 * @property {{name: string, state: string}[]} members
 * @property {string[]} views
 * @property {Part[]} parts those of this page
 * @property {TopicNode[]} topics
 * @property {number} page
 * @property {number} pages
 */

/** @type {Record<string, import('../../ui/badge.js').Tone | undefined>} */
const TONES = {
  FAILED: 'bad', RETRYING: 'warn', STALLED: 'warn', RESTARTING: 'warn', UNASSIGNED: 'warn', PAUSED: 'neutral', STOPPED: 'neutral',
};

/** @param {string} state */
export const toneOf = state => TONES[state] ?? 'info';

/** @type {Record<TableVerdict['verdict'], import('../../ui/badge.js').Tone>} */
const VERDICT_TONES = { stopped: 'neutral', incomplete: 'bad', failing: 'bad', loading: 'info', behind: 'warn', current: 'good' };

/**
 * Returns the properties of a table's badge. A current table may be in trouble too, as when a disk is nearly full.
 * @param {TableVerdict} table
 */
export const verdictOf = ({ verdict, trouble }) =>
  ({ state: trouble && verdict === 'current' ? 'at risk' : verdict, tone: trouble ? 'bad' : VERDICT_TONES[verdict] });

/**
 * Returns the properties of a pipeline's badge. It shows the worst table while all parts run or none explains its trouble, else the worst part.
 * A pipeline is paused or stopped only when no part runs.
 * @param {Summary} summary
 */
export function statusOf({ state, states, troubles, worstTable }) {
  if (worstTable && (state === 'RUNNING' || (worstTable.trouble && troubles.length === 0))) return verdictOf(worstTable);
  return { state: states.RUNNING && toneOf(state) === 'neutral' ? `PARTLY_${state}` : state, tone: toneOf(state) };
}

/**
 * Returns the worst table's trouble as a sentence, unless the failure of a part already explains it.
 * @param {Summary} summary
 */
export function tableTrouble({ worstTable: table, troubles }) {
  if (!table?.trouble || !table.cause || troubles.some(part => part.name === table.cause?.part)) return null;
  return { subject: `${table.table ?? table.part} is ${verdictOf(table).state}`, text: table.cause.text, code: table.cause.code };
}

/** @param {string | null} [name] */
export const titleOf = name => name ?? 'Connectors without a pipeline';

/** @type {(name: string | null, query?: import('../../lib/api.js').Query) => string} */
export const pipelineLink = (name, query) => href(name === null ? ['pipelines'] : ['pipelines', name], query);

/**
 * Returns a text such as 2 sources, 1 job, 1 sink.
 * @param {Summary} summary
 */
export const partsOf = ({ types }) => ['source', 'job', 'sink'].flatMap(type => types[type] ? [format.count(types[type], type)] : []).join(', ');

/**
 * Marks an estimate with a tilde.
 * @param {TopicNode['size']} size
 * @param {(records: number) => string} digits
 */
export const sizeText = (size, digits) => size ? `${size.exact ? '' : '~'}${digits(size.records)}` : format.UNKNOWN;

/** @param {TopicNode} node */
export const isDeadLetters = node => node.rejecters.length > 0;

/**
 * Returns the unit of a node's size. The rows of a large or growing table are not counted, and its offsets tell only their changes.
 * @param {TopicNode} node
 */
export function unitOf(node) {
  if (isDeadLetters(node)) return 'dead letter';
  if (!node.size?.ofTable) return 'record';
  return node.size.exact ? 'row' : 'change';
}
