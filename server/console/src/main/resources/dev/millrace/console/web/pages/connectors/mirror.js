import { breakable, format, href, html, Section, Status, Table } from '../../ui/index.js';

/**
 * @typedef {object} Mirror
 * @property {Record<string, string>} phases by topic
 * @property {number | null} delay_ms
 * @property {number | null} retained_bytes null if the database keeps no log for it
 * @property {boolean} halted
 */

/** Tables that are under way come first. */
const PHASES = ['loading', 'reading again', 'waiting', 'compared', 'following'];

/**
 * Returns the labels and texts of a mirror's figures.
 * @param {Mirror} mirror
 */
export function mirrorFigures({ delay_ms: delayMs, retained_bytes: retained, halted }) {
  return [
    ['Delay', format.duration(delayMs)],
    ...retained === null ? [] : [['Retained log', (halted ? '≥ ' : '') + format.bytes(retained)]],
  ];
}

/**
 * Returns a text such as 1 loading, 12 following.
 * @param {Mirror} mirror
 */
export function phaseCounts({ phases }) {
  const all = Object.values(phases);
  return PHASES.filter(phase => all.includes(phase)).map(phase => `${all.filter(each => each === phase).length} ${phase}`).join(', ');
}

/** @param {{mirror: Mirror}} props */
export function MirrorTables({ mirror }) {
  const rows = Object.entries(mirror.phases).sort(([, one], [, other]) => PHASES.indexOf(one) - PHASES.indexOf(other));
  /** @type {import('../../ui/table.js').Column<string[]>[]} */
  const columns = [
    { key: 'topic', label: 'Table', render: ([topic]) => html`<a href=${href(['topics', topic])}>${breakable(topic)}</a>` },
    { key: 'phase', label: 'Phase', render: ([, phase]) => html`<${Status} state=${phase} />` },
  ];
  return rows.length > 0 && html`
    <${Section} title="Tables" hint=${phaseCounts(mirror)}><${Table} label="Tables" columns=${columns} rows=${rows} /><//>`;
}
