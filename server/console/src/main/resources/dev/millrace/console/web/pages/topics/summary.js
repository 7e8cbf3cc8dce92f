import { Badge, format, html, Tile, Tiles } from '../../ui/index.js';

/** @typedef {import('../../lib/format.js').Figure} Figure */

/**
 * @typedef {object} Topic
 * @property {string} name
 * @property {boolean} internal
 * @property {number} partitions
 * @property {number} replicationFactor
 * @property {number} underReplicated
 * @property {number} offline
 * @property {Figure} records
 * @property {Figure} sizeBytes
 * @property {Figure} recordsPerSecond
 */

/** @param {{topic: Topic}} props */
export function TopicBadges({ topic: { internal, offline, underReplicated } }) {
  return html`
    ${internal && html`<${Badge}>Internal<//>`}
    ${offline > 0 ? html`<${Badge} tone="bad">${format.number(offline)} offline<//>`
      : underReplicated > 0 && html`<${Badge} tone="warn">${format.number(underReplicated)} under-replicated<//>`}`;
}

/** @param {{topic: Topic}} props */
export function TopicTiles({ topic }) {
  return html`
    <${Tiles}>
      <${Tile} label="Records" value=${format.number(topic.records)} />
      <${Tile} label="Rate" value=${format.rate(topic.recordsPerSecond)} />
      <${Tile} label="Size" value=${format.bytes(topic.sizeBytes)} />
      <${Tile} label="Partitions" value=${format.number(topic.partitions)} />
      <${Tile} label="Replicas" value=${format.number(topic.replicationFactor)} />
    <//>`;
}
