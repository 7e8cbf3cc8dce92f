import {
  ActionButton, api, Button, Checkbox, Code, Command, command, Dialog, Empty, format, href, html, JsonView, Loaded, LocalTable, Notice,
  path, Properties, setQuery, Status, Tile, Tiles, useApi, useQuery,
} from '../../ui/index.js';

/** @typedef {{id: string, state: string, timestamp: number, origin: string | null, stage: string | null, error: string | null}} Letter */
/** @typedef {{topic: string, counts: {PENDING: number, REPLAYED: number, OUTDATED?: number, DISCARDED?: number, UNCLAIMED: number}, letters: Letter[], unread?: number}} Listing */
/** @typedef {string | {base64: string} | null} Bytes */
/** @typedef {{letter: Letter, key: Bytes, value: Bytes, headers: {name: string, value: Bytes}[]}} Content */
/** @typedef {{replayed: number, outdated: number, duplicates: number, remaining: number, failed: number, errors: Record<string, string>}} Replay */

const LISTED_MAX = 1000;
/** The offsets at the end of the queue that are read, unless the user asks for all. */
const TAIL = 5000;
const TRACES = ['__connect.errors.exception.stacktrace', '__streams.errors.stacktrace'];

/** @param {Letter} letter */
const stateOf = ({ state }) => html`<${Status} state=${state} tone=${state === 'PENDING' ? 'warn' : 'neutral'} />`;

/** @param {Bytes} bytes */
const textOf = bytes => bytes === null || typeof bytes === 'string' ? bytes : `Base64: ${bytes.base64}`;

/** @type {import('../../ui/table.js').Column<Letter>[]} */
const COLUMNS = [
  { key: 'id', label: 'Letter' },
  { key: 'state', label: 'State', render: stateOf },
  { key: 'timestamp', label: 'Time', class: 'nowrap', secondary: true, render: letter => format.time(letter.timestamp) },
  { key: 'origin', label: 'Origin', secondary: true },
  { key: 'stage', label: 'Stage', secondary: true },
  { key: 'error', label: 'Cause', render: ({ error }) => error && html`<span class="clamp">${error}</span>` },
];

/** @param {Replay} replay */
function outcome({ replayed, outdated, duplicates, remaining, failed }) {
  return [
    `${format.count(replayed, 'letter')} replayed`,
    outdated && `${format.number(outdated)} skipped as outdated`,
    duplicates && `${format.number(duplicates)} skipped as duplicates`,
    failed && `${format.number(failed)} failed and still in the queue`,
    remaining && `${format.number(remaining)} left for the next replay`,
  ].filter(Boolean).join(', ');
}

/** @param {{name: string, ids: string[], label: string, title: string}} props without ids, all pending letters */
function ReplayButton({ name, ids, label, title }) {
  async function run() {
    /** @type {Replay} */
    const replay = await api.post(path`/connectors/${name}/dead-letters/replay`, { ids });
    if (replay.failed) {
      throw new Error([outcome(replay), ...Object.entries(replay.errors).slice(0, 3).map(error => error.join(': '))].join('. '));
    }
    return replay;
  }
  return html`
    <${ActionButton} kind="primary" icon="send" label=${label} title=${title} confirm="Replay" run=${run} done=${outcome}
        command=${command('dlq replay', [name, ...ids])}>
      <p>Each record is delivered once, with the present settings. A letter that a later record of its key has replaced is skipped as outdated.</p>
    <//>`;
}

/** @param {{name: string, ids: string[], label: string, title: string}} props without ids, all pending letters */
function DiscardButton({ name, ids, label, title }) {
  const run = () => api.post(path`/connectors/${name}/dead-letters/discard`, { ids });
  /** @param {{discarded: number, remaining: number}} result */
  const done = ({ discarded, remaining }) => `${format.count(discarded, 'letter')} discarded${remaining ? `, ${format.number(remaining)} left` : ''}`;
  return html`
    <${ActionButton} danger label=${label} title=${title} confirm="Discard" run=${run} done=${done} command=${command('dlq discard', [name, ...ids])}>
      <p>A discarded letter can't be replayed. It stays readable in the queue.</p>
    <//>`;
}

/** @param {{name: string, id: string, job: boolean}} props */
function LetterDialog({ name, id, job }) {
  const poll = useApi(path`/connectors/${name}/dead-letters/${id}`, {}, { intervalMs: 0 });
  /** @type {(title: string, bytes: Bytes) => unknown} */
  const part = (title, bytes) => html`
    <section class="section"><h3>${title}</h3>${bytes === null ? html`<p class="muted">None</p>` : html`<${JsonView} text=${textOf(bytes)} />`}</section>`;
  /** @param {Content} content */
  function draw({ letter, key, value, headers }) {
    const trace = headers.find(header => TRACES.includes(header.name));
    const others = headers.filter(header => header !== trace);
    return html`
      ${letter.error ? html`<${Notice} tone="bad" failure=${letter.error}>${letter.error}<//>` : html`
        <${Notice}>The letter has no cause. Set <code>errors.deadletterqueue.context.headers.enable=true</code> to keep it.<//>`}
      <${Properties} items=${[['State', stateOf(letter)], ['Time', format.time(letter.timestamp)], ['Origin', letter.origin], !job && ['Stage', letter.stage]]} />
      ${['PENDING', 'UNCLAIMED'].includes(letter.state) && html`
        <div class="row">
          ${!job && html`<${ReplayButton} name=${name} ids=${[id]} label="Replay this letter" title="Replay letter ${id}?" />`}
          <${DiscardButton} name=${name} ids=${[id]} label="Discard this letter" title="Discard letter ${id}?" />
        </div>`}
      ${part('Key', key)}${part('Value', value)}
      ${others.length > 0 && html`
        <details><summary>Headers</summary><${Properties} items=${others.map(header => [header.name, textOf(header.value)])} /></details>`}
      ${trace && html`<details><summary>Stack trace</summary><${Code} text=${textOf(trace.value) ?? ''} /></details>`}
      <${Command} text=${command('dlq show', [name, id])} />`;
  }
  return html`
    <${Dialog} title="Dead letter ${id}" size="side" onClose=${() => setQuery({ letter: null })}><${Loaded} poll=${poll}>${draw}<//><//>`;
}

/** @param {{name: string, job: boolean}} props */
function Queue({ name, job }) {
  const { all, whole, letter } = useQuery();
  // Each request opens clients and reads thousands of letters, so the page does not poll.
  const query = { all: Boolean(all), limit: LISTED_MAX, tail: whole ? undefined : TAIL };
  const poll = useApi(path`/connectors/${name}/dead-letters`, query, { intervalMs: 0, keep: true });
  /** @param {Listing} listing */
  function draw({ topic, counts, letters, unread }) {
    const pending = unread ? 'all pending letters' : format.count(counts.PENDING, 'pending letter');
    const columns = COLUMNS.filter(({ key }) => !job || key !== 'stage');
    const toolbar = html`
      <${Checkbox} label="With settled letters" checked=${Boolean(all)}
        onChange=${(/** @type {boolean} */ on) => setQuery({ all: on ? 1 : null, page: null })} />
      <span class="grow" />
      <${Button} icon="refresh" onClick=${poll.refresh}>Refresh<//>
      ${Boolean(counts.PENDING || unread) && html`
        <${DiscardButton} name=${name} ids=${[]} label="Discard all" title="Discard ${pending}?" />
        ${!job && html`<${ReplayButton} name=${name} ids=${[]} label="Replay all" title="Replay ${pending}?" />`}`}`;
    return html`
      ${unread && html`
        <${Notice}>
          <span class="row">
            <span class="grow">These are the latest letters. The queue has about ${format.count(unread, 'earlier record')}.</span>
            <${Button} disabled=${Boolean(whole)} onClick=${() => setQuery({ whole: 1 })}>${whole ? 'Counting…' : 'Count all'}<//>
          </span>
        <//>`}
      <${Tiles}>
        <${Tile} label="Pending" value=${format.number(counts.PENDING)} tone=${counts.PENDING ? 'warn' : undefined} />
        ${!job && html`<${Tile} label="Replayed" value=${format.number(counts.REPLAYED)} />`}
        ${counts.DISCARDED && html`<${Tile} label="Discarded" value=${format.number(counts.DISCARDED)} />`}
        ${counts.OUTDATED && html`<${Tile} label="Outdated" value=${format.number(counts.OUTDATED)} hint="their keys have later records" />`}
        ${counts.UNCLAIMED > 0 && html`<${Tile} label="Unclaimed" value=${format.number(counts.UNCLAIMED)} hint="settled one by one" />`}
      <//>
      <${LocalTable} label="Letters" columns=${columns} rows=${[...letters].reverse()} rowKey=${(/** @type {Letter} */ row) => row.id}
        onRowClick=${(/** @type {Letter} */ row) => setQuery({ letter: row.id }, { replace: false })} toolbar=${toolbar}
        empty=${html`<${Empty} icon="check" title=${all ? 'No dead letters' : 'No pending letters'} />`} />
      <p class="muted">
        ${letters.length === LISTED_MAX && `The list has the last ${format.number(LISTED_MAX)} letters. `}
        The queue is the topic <a href=${href(['topics', topic])}>${topic}</a>.
      </p>`;
  }
  return html`<${Loaded} poll=${poll}>${draw}<//>${letter && html`<${LetterDialog} name=${name} id=${letter} job=${job} />`}`;
}

/**
 * The records that a connector or job has set aside, and their replay.
 * @param {{details: import('./shared.js').Details}} props
 */
export function DeadLetters({ details: { row: { name }, config } }) {
  if ('job.config.application.id' in config) {
    return config['job.config.errors.dead.letter.queue.topic.name']?.trim() ? html`<${Queue} key=${name} name=${name} job />` : html`
      <${Empty} title="This job has no dead letter queue">
        <p>With <code>errors: {tolerance: all}</code> in its pipeline, a failed record goes to a topic, and the job continues.</p>
      <//>`;
  }
  return config['errors.deadletterqueue.topic.name']?.trim() ? html`<${Queue} key=${name} name=${name} job=${false} />` : html`
    <${Empty} title="This connector has no dead letter queue">
      <p>With <code>errors.tolerance=all</code> and <code>errors.deadletterqueue.topic.name</code>, a bad record goes to a topic, and the task continues.</p>
      <p><a href=${href(['connectors', name], { tab: 'settings', edit: 1, find: 'errors.' })}>Edit these settings</a></p>
    <//>`;
}
