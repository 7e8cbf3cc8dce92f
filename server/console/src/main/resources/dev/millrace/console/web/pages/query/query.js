import {
  api, Button, Command, Empty, ErrorNotice, format, html, loadStyles, Notice, PageHeader, Progress, Section, setQuery, Table,
  useEffect, usePoll, useQuery, useState,
} from '../../ui/index.js';
import { withRegistry } from '../records/commands.js';
import { Editor, insert, useEditor } from './editor.js';
import { Tables } from './tables.js';

await loadStyles(import.meta.resolve('./query.css'));

/** @typedef {{headings: {name: string, numeric: boolean}[], rows: (string | null)[][], count: number, newest: boolean}} Result */
/** @typedef {{phase: string, share: number, table?: Result, failure?: {message: string, line: number}}} Frame */
/** @typedef {{sql: string, follows: boolean, startedMs: number, state: 'sending' | 'running' | 'over', frame?: Frame, error?: unknown}} Run */

const POLL_MS = 250;

/** Control characters but the line feed, and those that turn the direction of text. */
const UNPRINTABLE = /((?!\n)[\p{Cc}\u2028-\u202e\u2066-\u2069])/u;

/** @param {string | null} text */
function value(text) {
  return text === null ? html`<span class="faint">NULL</span>` : text.split(UNPRINTABLE).map((part, i) =>
    i % 2 ? html`<span class="faint">${`\\u${part.charCodeAt(0).toString(16).padStart(4, '0')}`}</span>` : part);
}

/** @param {{result: Result, status: string}} props */
function Rows({ result: { headings, rows, count, newest }, status }) {
  const columns = headings.map(({ name, numeric }, i) =>
    ({ key: name, label: name, numeric, class: 'query-value', render: (/** @type {(string | null)[]} */ row) => value(row[i]) }));
  const part = rows.length < count ? `${newest ? 'The newest' : 'The first'} ${format.number(rows.length)} of ` : '';
  const empty = count ? html`<${Empty} title="The rows are too large for the page">The command prints them.<//>` : html`<${Empty} title="No rows" />`;
  return html`
    <${Section} title="Result" hint="${part}${format.count(count, 'row')}${status}">
      <${Table} label="Result" columns=${columns} rows=${rows} empty=${empty} />
    <//>`;
}

/** @param {{run: Run}} props */
function Outcome({ run: { sql, follows, startedMs, state, frame, error } }) {
  const { phase, share = 0, table, failure } = frame ?? {};
  const busy = state !== 'over';
  const reading = phase === 'READING' || phase === 'WAITING';
  const seconds = Math.floor((Date.now() - startedMs) / 1000);
  return html`
    ${Boolean(error) && html`<${ErrorNotice} error=${error} />`}
    ${failure && html`
      <${Notice} tone="bad" failure=${failure.message}>
        ${failure.line > 0 && html`<strong>Line ${failure.line}: </strong>`}${failure.message}
        ${failure.line > 0 && html`<span class="query-mistake mono">${sql.split('\n')[failure.line - 1]}</span>`}
      <//>`}
    ${busy && phase === 'WAITING' && html`<${Notice} tone="warn">The brokers do not answer. The query waits for them.<//>`}
    ${busy && !table && html`
      <div class="stack">
        <span class="muted">${reading ? `Reading the topics: ${Math.floor(share * 100)} %` : 'Starting and planning the query'}, ${seconds} s</span>
        <${Progress} share=${share} label="Reading the topics" />
      </div>`}
    ${table && html`<${Rows} result=${table} status=${!follows ? '' : busy ? ', following' : ', stopped'} />`}`;
}

export default function Query() {
  const [id] = useState(() => crypto.getRandomValues(new Uint32Array(3)).join('-'));
  const [sql, setSql] = useState(String(useQuery().sql ?? ''));
  const [run, setRun] = useState(/** @type {Run | null} */ (null));
  /** @param {Partial<Run>} changes */
  const update = changes => setRun(before => before && { ...before, ...changes });
  const end = () => api.delete('query', { query: { id } });
  const view = useEditor(sql, { onChange: setSql, onRun: () => start(false) });
  const hasRun = run !== null;
  const running = run?.state === 'running';

  // If this fails, the server ends the query a little later.
  useEffect(() => () => { if (hasRun) end().catch(() => undefined); }, [hasRun]);

  usePoll(async signal => {
    if (!running) return;
    try {
      const frame = await api.get('query', { query: { id }, signal });
      update({ frame, state: frame.phase === 'ENDED' ? 'over' : 'running' });
    } catch (error) {
      if (signal.aborted) return;
      update({ error, state: 'over' });
    }
  }, [running], { intervalMs: running ? POLL_MS : 0 });

  /** @param {boolean} follows */
  function start(follows) {
    if (!sql.trim() || run?.state === 'sending') return;
    setQuery({ sql });
    setRun({ sql, follows, startedMs: Date.now(), state: 'sending' });
    api.post('query', { sql, follows }, { query: { id } }).then(() => update({ state: 'running' }), error => update({ error, state: 'over' }));
  }

  function stop() {
    update({ state: 'over' });
    end().catch(error => update({ error }));
  }

  return html`
    <${PageHeader} title="Query" subtitle="SQL over topics. A compacted topic is a table, and any other holds events." />
    <div class="query-desk">
      <div class="stack query-editor">
        <${Editor} view=${view} invalid=${Boolean(run?.frame?.failure?.line) && run?.sql === sql} />
        <div class="row">
          <${Button} kind="primary" icon="play" title="Ctrl+Enter" disabled=${!sql.trim()} onClick=${() => start(false)}>Run<//>
          <${Button} icon="refresh" disabled=${!sql.trim()} onClick=${() => start(true)}>Follow<//>
          ${running && html`<${Button} icon="stop" onClick=${stop}>Stop<//>`}
        </div>
        ${run && html`<${Command} text=${withRegistry('query', [run.sql], { follow: run.follows }, 'brokers')} />`}
      </div>
      <${Tables} onChoose=${(/** @type {string} */ name, /** @type {string} */ query) => insert(view, sql.trim() ? name : query)} />
    </div>
    ${run && html`<${Outcome} run=${run} />`}`;
}
