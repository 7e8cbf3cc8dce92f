import { Button, Empty, href, html, loadStyles, useLocation } from '../../ui/index.js';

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
 * @typedef {object} Inside a job as its instances on this worker show it
 * @property {string} applicationId
 * @property {string[]} otherWorkers
 * @property {Operator[] | null} operators
 * @property {Store[]} stores
 * @property {Tally[]} dropped
 */

export const CRUMBS = [{ label: 'Jobs', href: href(['jobs']) }];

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
 * Links to the same view in the consoles of other workers.
 * @param {{workers: string[]}} props
 */
export function WorkerLinks({ workers }) {
  useLocation();
  return html`
    <span class="row worker-links">
      ${workers.map(worker => html`
        <${Button} key=${worker} icon="node" href="${location.protocol}//${worker}/console/${location.hash}">Open on ${worker}<//>`)}
    </span>`;
}

/**
 * Stands for a view that needs an instance on this worker.
 * @param {{inside: Inside}} props
 */
export function Elsewhere({ inside: { otherWorkers } }) {
  return otherWorkers.length ? html`
    <${Empty} icon="node" title="The job runs on another worker">
      Only a worker with an instance can show this.<${WorkerLinks} workers=${otherWorkers} />
    <//>` : html`
    <${Empty} icon="job" title="No instance has started">This appears while the job runs.<//>`;
}
