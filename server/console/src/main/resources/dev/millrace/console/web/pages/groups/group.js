import {
  ActionButton, api, Empty, figure, format, href, html, Loaded, LocalTable, navigate, PageHeader, Status, Tabs, Tile, Tiles,
} from '../../ui/index.js';
import { brokerCommand, link, nodeLink, useSnapshot } from '../cluster/shared.js';
import { HasMembers, ResetOffsets } from './reset.js';
import { protocolOf } from './table.js';

/** @typedef {{id: string, instanceId: string | null, clientId: string, host: string, assignment: Record<string, number[]>}} Member */
/** @typedef {{group: import('./table.js').Group, coordinator: number, assignor: string, members: Member[], partitions: object[]}} Details */

/** @type {import('../../ui/table.js').Column<any>[]} */
const PARTITION_COLUMNS = [
  { key: 'topic', label: 'Topic', sortable: true, class: 'breaks', render: row => link('topics', row.topic) },
  { key: 'partition', label: 'Partition', numeric: true },
  { key: 'clientId', label: 'Member', sortable: true, secondary: true, class: 'breaks' },
  figure('offset', 'Offset', format.number, { secondary: true }),
  figure('end', 'End', format.number, { secondary: true }),
  figure('lag', 'Lag', format.number),
];

/** @type {import('../../ui/table.js').Column<Member>[]} */
const MEMBER_COLUMNS = [
  { key: 'clientId', label: 'Client', sortable: true, class: 'breaks' },
  { key: 'host', label: 'Host', sortable: true, secondary: true },
  { key: 'assignment', label: 'Partitions', class: 'breaks', render: ({ assignment }) => Object.keys(assignment).length === 0 ? null
    : Object.entries(assignment).map(([topic, partitions]) => html`<div>${link('topics', topic)} <span class="muted">${partitions.join(', ')}</span></div>`) },
  { key: 'id', label: 'Member id', secondary: true, class: 'breaks', render: ({ id, instanceId }) => html`
    <span class="mono muted" title=${instanceId && `Static member ${instanceId}`}>${id}</span>` },
];

/** @param {{group: import('./table.js').Group}} props */
function DeleteGroup({ group: { name, members } }) {
  async function run() {
    await api.delete('groups', { query: { name } });
    navigate(href(['groups']), { replace: true });
  }
  return html`
    <${ActionButton} label="Delete" icon="trash" title="Delete ${name}?" confirm="Delete the group" danger run=${run}
        disabled=${Boolean(members)} done="Group ${name} is deleted" command=${brokerCommand('groups delete', [name])}>
      <p>This deletes the group's offsets for good. Its next consumer starts where its <code>auto.offset.reset</code> says.</p>
      ${Boolean(members) && html`<${HasMembers} members=${members} />`}
    <//>`;
}

/** @param {Details} details */
function Contents({ group, members, partitions }) {
  return html`
    <${Tiles}>
      <${Tile} label="Lag" value=${format.number(group.lag)} />
      <${Tile} label="Members" value=${format.number(members.length)} />
      <${Tile} label="Topics" value=${format.number(Object.keys(group.topics).length)} />
      <${Tile} label="Partitions" value=${format.number(partitions.length)} />
    <//>
    <${Tabs} tabs=${[
      { id: 'offsets', label: 'Offsets', count: format.number(partitions.length), render: () => html`
        <${LocalTable} label="Offsets" columns=${PARTITION_COLUMNS} rows=${partitions}
          empty=${html`<${Empty} icon="topic" title="No offsets">The group has committed nothing, and has no partitions assigned.<//>`} />` },
      { id: 'members', label: 'Members', count: format.number(members.length), render: () => html`
        <${LocalTable} label="Members" columns=${MEMBER_COLUMNS} rows=${members} rowKey=${(/** @type {Member} */ member) => member.id}
          empty=${html`<${Empty} icon="group" title="No members">No consumer of this group is running.<//>`} />` },
    ]} />`;
}

/** @param {Details} details */
function facts({ group, assignor, coordinator }) {
  return html`Protocol ${protocolOf(group)}${assignor && ` · assignor ${assignor}`} · coordinator ${nodeLink(coordinator)}`;
}

/** @param {{name: string}} props */
export default function Group({ name }) {
  const poll = useSnapshot('groups/details', { name });
  const group = poll.data?.value.group;
  return html`
    <${PageHeader} title=${name} crumbs=${[{ label: 'Groups', href: href(['groups']) }]} status=${group && html`<${Status} state=${group.state} />`}
        subtitle=${group && facts(poll.data.value)}>
      ${group && html`<${ResetOffsets} group=${group} /><${DeleteGroup} group=${group} />`}
    <//>
    <${Loaded} poll=${poll}>${(/** @type {{value: Details}} */ { value }) => html`<${Contents} ...${value} />`}<//>`;
}
