import { Button, Empty, href, html, isRefusal, Loaded, Status, useState } from '../../ui/index.js';
import { useFeed } from './feed.js';
import { placeOf, RecordDetails, useRecord } from './record-details.js';
import { RecordTable } from './record-table.js';

/** @param {{topic: string, place: string}} props */
function OpenRecord({ topic, place }) {
  return html`
    <${Loaded} poll=${useRecord(topic, place)}>
      ${(/** @type {import('./feed.js').ShownRecord} */ record) => html`<${RecordDetails} record=${record} />`}
    <//>`;
}

/**
 * The newest records of a topic as they arrive, for any page. A click opens a record, and holds the list meanwhile.
 * @param {{topic: string, filter?: string, rows?: number}} props filter is a condition in CEL
 */
export function LiveRecords({ topic, filter, rows = 20 }) {
  const [chosen, choose] = useState({ topic, place: '' });
  const open = chosen.topic === topic ? chosen.place : '';
  const { poll, searching } = useFeed(topic, { filter }, { live: !open });
  /** @param {import('./feed.js').ShownRecord} record */
  const isOpen = record => placeOf(record) === open;
  return html`
    <div class="list">
      <div class="row">
        ${!isRefusal(poll.error) && html`<${Status} state=${open ? 'Paused' : 'Live'} />`}
        <span class="grow" />
        <${Button} kind="quiet" icon="search" href=${href(['topics', topic], { filter })}>Search and send<//>
      </div>
      <${Loaded} poll=${poll}>
        ${(/** @type {import('./feed.js').Feed} */ feed) => html`
          <${RecordTable} rows=${feed.rows.slice(0, rows)} isSelected=${isOpen}
            onRowClick=${(/** @type {import('./feed.js').ShownRecord} */ record) => choose({ topic, place: isOpen(record) ? '' : placeOf(record) })}
            details=${(/** @type {import('./feed.js').ShownRecord} */ record) => isOpen(record) && html`<${OpenRecord} topic=${topic} place=${open} />`}
            empty=${html`<${Empty} title=${searching ? 'Searching…' : 'No records yet'}>Committed records appear here as they arrive.<//>`} />`}
      <//>
    </div>`;
}
