import { ActionDialog, format, html, Progress, Segmented, useEffect, useMemo, useState } from '../../ui/index.js';
import { tailCommand } from './commands.js';
import { toCsv } from './csv.js';
import { isNewestFirst, requestPage } from './feed.js';

const RECORDS_MAX = 100_000;
const CHARACTERS_MAX = 50_000_000;
const URL_KEPT_MS = 60_000;

/**
 * Returns the lines of a search, oldest first, up to the limits.
 * @param {string} topic
 * @param {import('./feed.js').Search} search
 * @param {AbortSignal} signal
 * @param {(progress: {count: number, share: number}) => void} onProgress
 */
async function collect(topic, search, signal, onProgress) {
  /** @type {string[]} */
  const lines = [];
  let characters = 0, passed = 0, failed = 0, cursor;
  while (cursor !== null && lines.length < RECORDS_MAX && characters < CHARACTERS_MAX) {
    const page = await requestPage(topic, { ...search, cursor, lines: true, limit: RECORDS_MAX - lines.length }, signal);
    for (const line of page.lines) {
      lines.push(line);
      characters += line.length;
    }
    cursor = /** @type {string | null} */ (page.cursor);
    passed += page.passed;
    failed += page.failed;
    const share = Math.max(passed / (passed + page.remaining || 1), lines.length / RECORDS_MAX, characters / CHARACTERS_MAX);
    onProgress({ count: lines.length, share });
  }
  return { lines: isNewestFirst(search) ? lines.reverse() : lines, complete: cursor === null, failed };
}

/** @type {(name: string, parts: string[]) => void} */
function save(name, parts) {
  const url = URL.createObjectURL(new Blob(parts, { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), URL_KEPT_MS);
}

/**
 * Saves the records of a search as a file. Closing the dialog stops it.
 * @param {{topic: string, search: import('./feed.js').Search, onClose: () => void}} props
 */
export function DownloadDialog({ topic, search, onClose }) {
  const [ending, setEnding] = useState('jsonl');
  const [progress, setProgress] = useState(/** @type {{count: number, share: number} | null} */ (null));
  const closed = useMemo(() => new AbortController(), []);
  useEffect(() => () => closed.abort(new Error('The download is stopped')), []);

  async function run() {
    const { lines, complete, failed } = await collect(topic, search, closed.signal, setProgress);
    save(`${topic}.${ending}`, ending === 'csv' ? toCsv(lines) : lines.map(line => `${line}\n`));
    return [
      `Saved ${format.count(lines.length, 'record')}.`,
      !complete && 'That is the limit: millrace tail saves any number.',
      failed > 0 && `The filter failed on ${format.number(failed)} more.`,
    ].filter(Boolean).join(' ');
  }
  const newest = isNewestFirst(search);
  return html`
    <${ActionDialog} title="Download records" confirm="Save" run=${run} done=${String} onClose=${onClose}
        command=${tailCommand(topic, search, { [newest ? 'last' : 'limit']: RECORDS_MAX, output: 'json' })}>
      <p>
        The file has the ${newest ? 'newest' : 'first'} records of this search, oldest first:
        ${' '}up to ${format.number(RECORDS_MAX)} records, or about ${format.bytes(CHARACTERS_MAX)}.
      </p>
      <${Segmented} label="Format" value=${ending} onChange=${setEnding} options=${[{ value: 'jsonl', label: 'JSON Lines' }, { value: 'csv', label: 'CSV' }]} />
      <p class="muted">
        ${ending === 'csv' ? 'A column for each field. Text that a spreadsheet would take for a formula gets an apostrophe.'
          : 'All values are exact, and millrace produce reads the file.'}
      </p>
      ${progress && html`<div><p class="caption">${format.count(progress.count, 'record')}</p><${Progress} label="Downloading" share=${progress.share} /></div>`}
    <//>`;
}
