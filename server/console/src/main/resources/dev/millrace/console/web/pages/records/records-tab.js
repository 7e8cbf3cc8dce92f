import {
  Button, Command, CopyButton, Dialog, Empty, format, href, html, Loaded, Notice, Progress, setQuery, Status, useQuery, useRef, useState,
} from '../../ui/index.js';
import { tailCommand } from './commands.js';
import { DownloadDialog } from './download.js';
import { isNewestFirst, useFeed } from './feed.js';
import { placeOf, RecordDetails, useRecord } from './record-details.js';
import { RecordTable } from './record-table.js';
import { SearchForm, searchOf } from './search-form.js';
import { SendDialog } from './send.js';

/** @typedef {import('./feed.js').Feed} Feed */
/** @typedef {import('./feed.js').Search} Search */
/** @typedef {import('./feed.js').ShownRecord} ShownRecord */

/** @param {{topic: string, place: string, search: Search, onEdit: (record: ShownRecord) => void}} props */
function RecordPanel({ topic, place, search, onEdit }) {
  const { keyFormat, valueFormat, uncommitted } = search;
  const [partition, offset] = place.split(':');
  const link = new URL(href(['topics', topic], { record: place, keyFormat, valueFormat, uncommitted: uncommitted || null }), location.href);
  return html`
    <${Dialog} title="Record ${place}" size="side" onClose=${() => setQuery({ record: null })}>
      <${Loaded} poll=${useRecord(topic, place, search)}>
        ${(/** @type {ShownRecord} */ record) => html`
          <div class="row">
            <${Button} icon="edit" needs="operate" disabled=${record.cut} onClick=${() => onEdit(record)}>Edit and send<//>
            <${Button} href=${href(['topics', topic], { from: 'offset', at: offset, partition, keyFormat, valueFormat })}>Read from here<//>
            <span class="grow" />
            <${CopyButton} text=${link.href} label="Copy the link" />
          </div>
          <${RecordDetails} record=${record} />
          <${Command} text=${tailCommand(topic, { partition, offset, keyFormat, valueFormat, uncommitted }, { limit: 1 })} />`}
      <//>
    <//>`;
}

/** @param {{feed: Feed, selective: boolean}} props */
function Counts({ feed, selective }) {
  const parts = [
    format.count(feed.rows.length, 'record'),
    selective && `${format.number(feed.examined)} searched`,
    feed.skipped > 0 && `about ${format.number(feed.skipped)} passed too quickly to ${selective ? 'search' : 'show'}`,
  ];
  return html`<span class="muted numeric">${parts.filter(Boolean).join(' · ')}</span>`;
}

/** @param {{feed: Feed, selective: boolean, searching: boolean, follows: boolean, newest: boolean}} props */
function NoRecords({ feed, selective, searching, follows, newest }) {
  if (searching) return html`<${Empty} icon="search" title="No match so far" />`;
  if (feed.cursor) return html`<${Empty} icon="search" title="No match so far">The search is stopped.<//>`;
  const hint = follows ? 'New ones appear here as they arrive.' : null;
  if (selective) return html`<${Empty} icon="search" title="No record matches">${hint}<//>`;
  return html`<${Empty} title=${newest ? 'No records yet' : 'No records from here on'}>${hint}<//>`;
}

/**
 * A topic's records: live, or found by position, key and filter.
 * @param {{topic: string}} props
 */
export function RecordsTab({ topic }) {
  const query = useQuery();
  const search = searchOf(query);
  const [live, setLive] = useState(true);
  const [run, setRun] = useState(0);
  const [dialog, setDialog] = useState(/** @type {{download?: true, send?: true, original?: ShownRecord}} */ ({}));
  const { poll, follows, searching, hasMore, stop, more } = useFeed(topic, search, { live, run });
  const partitions = useRef(0);
  partitions.current = poll.data?.partitions || partitions.current;
  const newest = isNewestFirst(search);
  const selective = Boolean(search.key || search.filter);
  const close = () => setDialog({});

  function showMore() {
    setLive(false);
    more();
  }
  /** @param {ShownRecord} original */
  function edit(original) {
    setQuery({ record: null });
    setDialog({ send: true, original });
  }
  return html`
    <${SearchForm} query=${query} partitions=${partitions.current} onSearch=${() => setRun(run + 1)} />
    <div class="list">
      <div class="row">
        ${newest && !searching && !poll.error && html`<${Status} state=${follows ? 'Live' : 'Paused'} />`}
        ${poll.data && html`<${Counts} feed=${poll.data} selective=${selective} />`}
        <span class="grow" />
        ${newest && !searching && html`
          <${Button} icon=${live ? 'pause' : 'play'} onClick=${() => setLive(!live)}>${live ? 'Pause' : 'Resume'}<//>`}
        <${Button} icon="download" onClick=${() => setDialog({ download: true })}>Download<//>
        <${Button} icon="send" needs="operate" onClick=${() => setDialog({ send: true })}>Send a record<//>
      </div>
      <${Loaded} poll=${poll}>
        ${(/** @type {Feed} */ feed) => html`
          ${searching && html`
            <div class="row record-progress" role="status">
              <span class="numeric">Searching: ${format.percent(feed.passed / (feed.passed + feed.remaining || 1))}</span>
              <div class="grow"><${Progress} label="Searching" share=${feed.passed / (feed.passed + feed.remaining || 1)} /></div>
              <${Button} icon="stop" onClick=${stop}>Stop<//>
            </div>`}
          ${feed.failed > 0 && html`
            <${Notice} tone="warn">The filter failed on ${format.count(feed.failed, 'record')}, which the list leaves out. Example: ${feed.failure}<//>`}
          <${RecordTable} rows=${feed.rows} isSelected=${(/** @type {ShownRecord} */ record) => placeOf(record) === query.record}
            onRowClick=${(/** @type {ShownRecord} */ record) => setQuery({ record: placeOf(record) }, { replace: false })}
            empty=${html`<${NoRecords} ...${{ feed, selective, searching, follows, newest }} />`} />
          ${hasMore && !searching && html`
            <div class="row pager">
              <${Button} onClick=${showMore}>${feed.stopped ? 'Continue the search' : newest ? 'Older records' : 'Newer records'}<//>
            </div>`}`}
      <//>
    </div>
    <${Command} text=${tailCommand(topic, search, { follow: follows })} />
    ${/^\d{1,9}:\d{1,18}$/.test(query.record ?? '') && html`<${RecordPanel} topic=${topic} place=${query.record} search=${search} onEdit=${edit} />`}
    ${dialog.download && html`<${DownloadDialog} topic=${topic} search=${search} onClose=${close} />`}
    ${dialog.send && html`<${SendDialog} topic=${topic} partitions=${partitions.current} original=${dialog.original} onClose=${close} />`}`;
}
