import { format, html, Properties, useApi } from '../../ui/index.js';
import { PayloadLine, PayloadView } from './payload.js';

/**
 * Loads a whole record.
 * @param {string} topic
 * @param {string} place its partition and offset, such as 0:17
 * @param {import('./feed.js').Search} [search]
 * @returns {import('../../lib/poll.js').Poll<import('./feed.js').ShownRecord>}
 */
export function useRecord(topic, place, { keyFormat, valueFormat, uncommitted } = {}) {
  const [partition, offset] = place.split(':');
  return useApi('records', { topic, partition, offset, keyFormat, valueFormat, uncommitted }, { intervalMs: 0 });
}

/** @param {import('./feed.js').ShownRecord} record */
export const placeOf = record => `${record.partition}:${record.offset}`;

/** @param {{record: import('./feed.js').ShownRecord}} props */
export function RecordDetails({ record }) {
  return html`
    <div class="stack">
      <${Properties} items=${[
        ['Time', record.timestamp < 0 ? null : `${format.timeWithMs(record.timestamp)} (${format.ago(record.timestamp)})`],
        ['Partition', record.partition],
        ['Offset', format.number(record.offset)],
      ]} />
      <${PayloadView} label="Key" payload=${record.key} bytes=${record.keyBytes} absent="none" />
      <${PayloadView} label="Value" payload=${record.value} bytes=${record.valueBytes} absent="none: a tombstone" />
      ${record.headers.length > 0 && html`
        <section class="payload" aria-label="Headers">
          <h3>Headers</h3>
          <${Properties} items=${record.headers.map(({ name, value }) => [name, html`<${PayloadLine} payload=${value} absent="null" />`])} />
        </section>`}
    </div>`;
}
