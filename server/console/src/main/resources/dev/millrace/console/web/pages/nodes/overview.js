import { format, html, Status } from '../../ui/index.js';

/**
 * @typedef {object} Node
 * @property {number} id
 * @property {string} address
 * @property {string | null} rack
 * @property {string[]} roles
 * @property {string} state
 * @property {number} leads
 * @property {number} replicas
 * @property {number} outOfSync
 */

/** @typedef {{usableBytes: number, totalBytes: number}} Disk */

/**
 * @typedef {object} Overview
 * @property {{clusterId: string, activeController: number | null, nodes: Node[], partitions: number, underReplicated: number, withoutLeader: number}} status
 * @property {boolean} counted whether the counts of partitions are known
 * @property {Record<number, number | undefined>} sizeBytes
 * @property {Record<number, Disk | undefined>} disks
 * @property {{id: number, role: string}[]} quorum
 * @property {number} ageMs
 */

/**
 * Returns the nodes with their sizes. A count is null while it is unknown, and for a controller without a broker.
 * @param {Overview} overview
 */
export function nodesOf({ status, counted, sizeBytes, disks }) {
  return status.nodes.map(node => ({
    ...node,
    active: node.id === status.activeController,
    sizeBytes: sizeBytes[node.id],
    disk: disks[node.id],
    ...(!counted || !node.roles.includes('broker')) && { leads: null, replicas: null, outOfSync: null },
  }));
}

/** @param {{state: string}} node */
export function NodeState({ state }) {
  return html`<${Status} state=${state} tone=${state === 'up' ? 'good' : 'bad'} />`;
}

/** @param {{disk?: Disk}} node */
export function FreeSpace({ disk }) {
  return disk && html`${format.bytes(disk.usableBytes)} <span class="muted small">of ${format.bytes(disk.totalBytes)}</span>`;
}
