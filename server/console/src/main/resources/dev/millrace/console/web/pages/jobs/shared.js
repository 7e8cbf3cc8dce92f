import { Empty, html, loadStyles, Notice } from '../../ui/index.js';

await loadStyles(import.meta.resolve('./jobs.css'));

/** @typedef {import('../../lib/json.js').Numeric} Numeric */
/** @typedef {{name: string, parents: string[], reads: string[], pattern: string | null, writes: string[], stores: string[]}} Operator */
/** @typedef {'KEY_VALUE' | 'WINDOW' | 'SESSION'} StoreKind */
/** @typedef {{name: string, kind: StoreKind | null}} Store */
/**
 * @typedef {object} Sample
 * @property {string | null} key
 * @property {string | null} value
 * @property {Numeric} timestampMs
 * @property {{topic: string, partition: number, offset: Numeric} | null} position
 */
/** @typedef {{operator: string, reason: 'LATE' | 'UNMATCHED' | 'UNKNOWN', count: Numeric, samples: Sample[]}} Tally */
/**
 * @typedef {object} Inside a job as its instances show it
 * @property {string} applicationId
 * @property {string[]} missing a line for each worker that has not answered
 * @property {Operator[] | null} operators
 * @property {Store[]} stores
 * @property {Tally[]} dropped
 */

export const KINDS = { KEY_VALUE: 'Key-value', WINDOW: 'Windowed', SESSION: 'Sessions' };

export const REASONS = { LATE: 'late', UNMATCHED: 'unmatched', UNKNOWN: 'dropped' };

/**
 * Shortens a generated name: KSTREAM-AGGREGATE-0000000003 becomes "aggregate 3". A name from the program stays.
 * @param {string} name
 */
export function shortName(name) {
  const parts = /^K(?:STREAM|TABLE)-([A-Z-]+)-(\d{10})(.*)$/.exec(name);
  return parts ? `${parts[1].toLowerCase().replaceAll('-', ' ')} ${Number(parts[2])}${parts[3]}` : name;
}

/**
 * Names the workers that an answer leaves out.
 * @param {{missing: string[]}} props
 */
export function MissingWorkers({ missing }) {
  return missing.length > 0 && html`<${Notice} tone="warn">${missing.map(line => html`<p key=${line}>${line}.</p>`)}<//>`;
}

/**
 * Stands for a view that needs an instance.
 * @param {{inside: Inside}} props
 */
export function NoInstance({ inside: { missing } }) {
  return missing.length ? html`<${MissingWorkers} missing=${missing} />` : html`
    <${Empty} icon="job" title="No instance has started">This appears while the job runs.<//>`;
}
