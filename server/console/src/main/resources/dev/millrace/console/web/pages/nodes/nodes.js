import {
  about, Badge, figure, format, html, Loaded, NodeHistory, Notice, PagedTable, PageHeader, Section, Status, Table, Tile, Tiles,
} from '../../ui/index.js';
import { PLACEMENT } from '../cluster/partition-columns.js';
import { Freshness, link, nodeLink, useSnapshot } from '../cluster/shared.js';
import { FreeSpace, nodesOf, NodeState } from './overview.js';

/** @typedef {import('./overview.js').Overview} Overview */
/** @typedef {import('../../ui/table.js').Column<any>[]} Columns */

/** @type {Columns} */
const NODE_COLUMNS = [
  { key: 'id', label: 'Node', render: node => nodeLink(node.id) },
  { key: 'state', label: 'State', render: NodeState },
  { key: 'address', label: 'Address', secondary: true, render: ({ address, rack }) => html`${address} ${rack && html`<${Badge} title="Rack">${rack}<//>`}` },
  { key: 'roles', label: 'Roles', secondary: true, class: 'muted', render: ({ roles, active }) => roles.join(', ').replace('controller', active ? 'active controller' : '$&') },
  figure('leads', 'Leader of', format.number, { secondary: true }),
  figure('replicas', 'Replicas', format.number, { secondary: true }),
  figure('outOfSync', 'Out of sync', format.number, { secondary: true }),
  figure('sizeBytes', 'Size', format.bytes, { secondary: true }),
  { key: 'disk', label: 'Free space', numeric: true, render: FreeSpace },
];

/** @type {Columns} */
const QUORUM_COLUMNS = [
  { key: 'id', label: 'Node', render: replica => nodeLink(replica.id) },
  { key: 'role', label: 'Role', render: replica => html`<${Status} state=${replica.role} />` },
  figure('endOffset', 'Log end', format.number, { secondary: true }),
  figure('lag', 'Lag', format.number),
  { key: 'silenceMs', label: 'Last fetch', numeric: true, render: ({ role, silenceMs }) => role === 'leader' || silenceMs === null ? null : `${format.duration(silenceMs)} ago` },
];

/** @type {Columns} */
const WORKER_COLUMNS = [
  { key: 'id', label: 'Worker', class: 'breaks', render: ({ id, local }) => html`${id}${local && html`<${Badge}>This node<//>`}` },
  figure('connectors', 'Connectors and jobs', format.number, { secondary: true }),
  figure('tasks', 'Tasks', format.number),
  { key: 'failedTasks', label: 'Failed', numeric: true, render: ({ failedTasks }) => html`<span class=${failedTasks ? 'toned bad' : 'faint'}>${failedTasks}</span>` },
];

/** @type {Columns} */
const TROUBLED_COLUMNS = [
  { key: 'topic', label: 'Topic', class: 'breaks', render: row => link('topics', row.topic, { tab: 'partitions' }) },
  { key: 'partition', label: 'Partition' },
  ...PLACEMENT,
];

function Workers() {
  const poll = useSnapshot('nodes/workers');
  return html`
    <${Section} title="Workers">
      <${Loaded} poll=${poll}>
        ${(/** @type {{value: object[]}} */ { value }) => value.length > 0
          ? html`<${Table} label="Workers" columns=${WORKER_COLUMNS} rows=${value} />`
          : html`<${Notice} tone="warn">This node's worker is not in its group, so it knows no other workers.<//>`}
      <//>
    <//>`;
}

/** @param {{overview: Overview}} props */
function Cluster({ overview }) {
  const { status: { nodes, activeController, partitions, underReplicated, withoutLeader }, counted, quorum } = overview;
  const up = nodes.filter(node => node.state === 'up').length;
  /** @param {number} value */
  const count = value => format.number(counted ? value : null);
  return html`
    ${activeController === null && html`
      <${Notice} tone="bad">No controller is active, so this is one broker's view. Start a majority of the controllers.<//>`}
    <${Tiles}>
      <${Tile} label="Nodes up" value="${up} of ${nodes.length}" tone=${up < nodes.length ? 'bad' : undefined} />
      <${Tile} label="Partitions" value=${count(partitions)} />
      <${Tile} label="Under-replicated" value=${count(underReplicated)} tone=${underReplicated ? 'warn' : undefined} />
      <${Tile} label="Offline" value=${count(withoutLeader)} tone=${withoutLeader ? 'bad' : undefined} />
    <//>
    <${Section} title="Brokers and controllers" actions=${html`<${Freshness} ageMs=${overview.ageMs} />`}>
      <${Table} label="Nodes" columns=${NODE_COLUMNS} rows=${nodesOf(overview)} />
    <//>
    ${underReplicated + withoutLeader > 0 && html`
      <${Section} title="Partitions that lack replicas">
        <${PagedTable} label="Partitions" route="nodes/partitions" columns=${TROUBLED_COLUMNS} />
      <//>`}
    <div class="grid">
      ${quorum.length > 0 && html`<${Section} title="Quorum"><${Table} label="Quorum" columns=${QUORUM_COLUMNS} rows=${quorum} /><//>`}
      ${about.worker && html`<${Workers} />`}
    </div>`;
}

export default function Nodes() {
  const poll = useSnapshot('nodes');
  return html`
    <${PageHeader} title="Nodes" subtitle=${poll.data && `Cluster ${poll.data.status.clusterId}`} />
    <${Loaded} poll=${poll}>${(/** @type {Overview} */ overview) => html`<${Cluster} overview=${overview} />`}<//>
    <${Section} title="The last hour" hint="of the node that serves this page"><${NodeHistory} height=${120} /><//>`;
}
