import { Empty, ErrorNotice, figure, format, href, html, isRefusal, Loaded, LocalTable, PageHeader, Tabs } from '../../ui/index.js';
import { PLACEMENT } from '../cluster/partition-columns.js';
import { useSnapshot } from '../cluster/shared.js';
import { GroupTable } from '../groups/table.js';
import { RecordsTab } from '../records/records-tab.js';
import { SchemasTab } from '../schemas/schemas-tab.js';
import { TopicActions } from './actions.js';
import { SettingsTab } from './settings-tab.js';
import { TopicBadges, TopicTiles } from './summary.js';

/** @typedef {{topic: import('./summary.js').Topic, partitions: {partition: number}[]}} Details */

const PARTITION_COLUMNS = [
  { key: 'partition', label: 'Partition', sortable: true },
  ...PLACEMENT,
  figure('start', 'Start', format.number, { secondary: true }),
  figure('end', 'End', format.number, { secondary: true }),
  figure('records', 'Records', format.number),
  figure('sizeBytes', 'Size', format.bytes, { secondary: true }),
];

const NO_GROUPS = html`<${Empty} icon="group" title="No groups">A group appears here when it commits an offset in this topic.<//>`;

/** @param {Details} details */
function tabs({ topic: { name }, partitions }) {
  return [
    { id: 'records', label: 'Records', render: () => html`<${RecordsTab} topic=${name} />` },
    { id: 'partitions', label: 'Partitions', count: format.number(partitions.length), render: () => html`
      <${LocalTable} label="Partitions" searchable=${false} sort="partition" columns=${PARTITION_COLUMNS} rows=${partitions} />` },
    { id: 'groups', label: 'Groups', render: () => html`<${GroupTable} topic=${name} empty=${NO_GROUPS} />` },
    { id: 'settings', label: 'Settings', render: () => html`<${SettingsTab} topic=${name} />` },
    { id: 'schemas', label: 'Schemas', render: () => html`<${SchemasTab} topic=${name} />` },
  ];
}

/** @param {{name: string}} props */
export default function Topic({ name }) {
  const poll = useSnapshot('topics/details', { name });
  const topic = poll.data?.value.topic;
  return html`
    <${PageHeader} title=${name} crumbs=${[{ label: 'Topics', href: href(['topics']) }]} status=${topic && html`<${TopicBadges} topic=${topic} />`}>
      ${topic && html`<${TopicActions} topic=${topic} />`}
    <//>
    ${isRefusal(poll.error) ? html`<${ErrorNotice} error=${poll.error} /><${RecordsTab} topic=${name} />` : html`
      <${Loaded} poll=${poll}>
        ${(/** @type {{value: Details}} */ { value }) => html`<${TopicTiles} topic=${value.topic} /><${Tabs} tabs=${tabs(value)} />`}
      <//>`}`;
}
