import { Empty, format, href, html, Loaded, NotFound, PageHeader, Section, Tile, Tiles } from '../../ui/index.js';
import { SettingsTable } from '../cluster/settings.js';
import { useSnapshot } from '../cluster/shared.js';
import { FreeSpace, nodesOf, NodeState } from './overview.js';

/** @param {{id: string}} props */
function Settings({ id }) {
  return html`
    <${Section} title="Settings">
      <${Loaded} poll=${useSnapshot('nodes/settings', { id })}>
        ${(/** @type {{value: import('../cluster/settings.js').Setting[]}} */ { value }) => html`<${SettingsTable} settings=${value} />`}
      <//>
    <//>`;
}

/** @param {{id: string}} props */
export default function Node({ id }) {
  const poll = useSnapshot('nodes');
  const node = poll.data && nodesOf(poll.data).find((/** @type {{id: number}} */ each) => String(each.id) === id);
  const contents = () => !node ? html`<${NotFound}>The cluster has no node ${id}.<//>`
    : !node.roles.includes('broker') ? html`<${Empty} icon="node" title="No replicas">This node is a controller without a broker.<//>`
      : html`
        <${Tiles}>
          <${Tile} label="Leader of" value=${format.number(node.leads)} hint="partitions" />
          <${Tile} label="Replicas" value=${format.number(node.replicas)} />
          <${Tile} label="Out of sync" value=${format.number(node.outOfSync)} tone=${node.outOfSync ? 'warn' : undefined} />
          <${Tile} label="Size" value=${format.bytes(node.sizeBytes)} />
          <${Tile} label="Free space" value=${FreeSpace(node)} />
        <//>
        ${node.state === 'up' ? html`<${Settings} id=${id} />`
          : html`<${Empty} icon="warning" title="This node does not answer">Its settings appear when it runs again.<//>`}`;
  return html`
    <${PageHeader} title="Node ${id}" crumbs=${[{ label: 'Nodes', href: href(['nodes']) }]} status=${node && html`<${NodeState} ...${node} />`}
      subtitle=${node && [node.address, node.roles.join(' and '), node.rack && `rack ${node.rack}`].filter(Boolean).join(' · ')} />
    <${Loaded} poll=${poll}>${contents}<//>`;
}
