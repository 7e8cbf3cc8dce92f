import { Checkbox, Command, Empty, figure, format, html, PagedTable, PageHeader, session, setQuery, useQuery } from '../../ui/index.js';
import { brokerCommand, Freshness, link } from '../cluster/shared.js';
import { CreateTopic } from './create.js';
import { TopicBadges } from './summary.js';

/** @type {import('../../ui/table.js').Column<import('./summary.js').Topic>[]} */
const COLUMNS = [
  { key: 'name', label: 'Name', sortable: true, class: 'breaks', render: topic => html`${link('topics', topic.name)}<${TopicBadges} topic=${topic} />` },
  figure('partitions', 'Partitions', format.number, { secondary: true }),
  figure('replicas', 'Replicas', format.number, { property: 'replicationFactor', secondary: true }),
  figure('records', 'Records', format.number),
  figure('size', 'Size', format.bytes, { property: 'sizeBytes', secondary: true }),
  figure('rate', 'Rate', format.rate, { property: 'recordsPerSecond' }),
];

export default function Topics() {
  const internal = useQuery().internal === 'true';
  return html`
    <${PageHeader} title="Topics"><${CreateTopic} /><//>
    <${PagedTable} label="Topics" route="topics" query=${{ internal }} sort="name" columns=${COLUMNS}
      rowKey=${(/** @type {{name: string}} */ topic) => topic.name} note=${Freshness}
      toolbar=${html`
        <${Checkbox} label="Internal topics" checked=${internal}
          onChange=${(/** @type {boolean} */ checked) => setQuery({ internal: checked || null, page: null })} />`}
      empty=${html`
        <${Empty} icon="topic" title="No topics yet">
          A pipeline creates its own. Create others here, or on the command line.
          ${session.user && ' The list has only the topics that the server\'s own user may describe.'}
          <${Command} text=${brokerCommand('topics create', ['orders'])} />
        <//>`} />`;
}
