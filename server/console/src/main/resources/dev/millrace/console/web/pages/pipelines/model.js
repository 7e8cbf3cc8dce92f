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
 * @typedef {object} Summary
 * @property {string | null} name null for the connectors that belong to no pipeline
 * @property {string} state
 * @property {Record<string, number>} states
 * @property {Record<string, number | undefined>} types
 * @property {Part[]} troubles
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
  FAILED: 'bad', RETRYING: 'warn', STALLED: 'warn', RESTARTING: 'warn', UNASSIGNED: 'warn', RUNNING: 'good', PAUSED: 'neutral', STOPPED: 'neutral',
};

/** @param {string} state */
export const toneOf = state => TONES[state] ?? 'info';

/**
 * Returns a pipeline's state, which is that of its worst part. It is paused or stopped only when no part runs.
 * @param {Summary} summary
 */
export const stateOf = ({ state, states }) => states.RUNNING && toneOf(state) === 'neutral' ? `PARTLY_${state}` : state;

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
