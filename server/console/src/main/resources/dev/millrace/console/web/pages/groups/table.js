import { figure, format, html, Notice, PagedTable, Status } from '../../ui/index.js';
import { Freshness, link } from '../cluster/shared.js';

/**
 * @typedef {object} Group
 * @property {string} name
 * @property {string} type
 * @property {string} protocol
 * @property {string} state
 * @property {number | null} members
 * @property {Record<string, import('../../lib/format.js').Figure>} topics
 * @property {import('../../lib/format.js').Figure} lag
 */

/**
 * Names a group's protocol, and its clients unless they are consumers.
 * @param {Group} group
 */
export function protocolOf({ type, protocol }) {
  return type === 'classic' && protocol && protocol !== 'consumer' ? `${type} (${protocol})` : type;
}

/** @param {Group} group */
function topics(group) {
  const [first, ...others] = Object.keys(group.topics);
  return first && html`<span>${link('topics', first)}${others.length > 0 && html` <span class="muted nowrap">and ${format.number(others.length)} more</span>`}</span>`;
}

/** @type {import('../../ui/table.js').Column<Group>[]} */
const COLUMNS = [
  { key: 'name', label: 'Name', sortable: true, class: 'breaks', render: group => link('groups', group.name) },
  { key: 'state', label: 'State', sortable: true, render: group => html`<${Status} state=${group.state} />` },
  { key: 'type', label: 'Protocol', secondary: true, class: 'muted', render: protocolOf },
  { key: 'topics', label: 'Topics', secondary: true, class: 'breaks', render: topics },
  figure('members', 'Members', format.number, { secondary: true }),
  figure('lag', 'Lag', format.number),
];

/**
 * All groups, or those that have offsets in a topic with their lag there.
 * @param {{topic?: string, empty: import('../../lib/preact.js').Children}} props
 */
export function GroupTable({ topic, empty }) {
  return html`
    <${PagedTable} label="Groups" route="groups" query=${{ topic }} sort=${topic ? '-lag' : 'name'} empty=${empty} note=${Freshness}
      columns=${COLUMNS.filter(column => !topic || column.key !== 'topics')} rowKey=${(/** @type {Group} */ group) => group.name}
      summary=${(/** @type {{warning?: string}} */ { warning }) => warning && html`<${Notice} tone="warn">This list is incomplete: ${warning}.<//>`} />`;
}
