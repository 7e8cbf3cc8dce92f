import * as format from '../lib/format.js';
import { useApi } from '../lib/poll.js';
import { html } from '../lib/preact.js';
import { TimeChart } from './chart.js';
import { Section } from './page.js';
import { Empty, Loaded } from './states.js';

/** @typedef {{timesMs: number[], series: Record<string, (number | null)[]>}} Figures */
/** @typedef {{title: string, format: (value: number | null) => string, lines: Record<string, string>}} Chart */

/** The server's interval between two samples. */
const INTERVAL_MS = 5000;

/** @type {Chart[]} */
const NODE = [
  { title: 'Records', format: format.rate, lines: { recordsIn: 'In', recordsOut: 'Out' } },
  { title: 'Bytes', format: format.byteRate, lines: { bytesIn: 'In', bytesOut: 'Out' } },
  { title: 'Requests', format: format.rate, lines: { requests: 'Requests' } },
  { title: 'Memory', format: format.bytes, lines: { residentBytes: 'Process', heapBytes: 'Heap' } },
  { title: 'CPU', format: format.percent, lines: { cpu: 'Of one core' } },
];

/** @type {Chart[]} */
const CONNECTOR = [
  { title: 'Rate', format: format.rate, lines: { rate: 'Records' } },
  { title: 'Lag', format: format.compact, lines: { lag: 'Records behind' } },
  { title: 'Failed records', format: format.compact, lines: { errors: 'Since the start' } },
];

/**
 * Draws the charts for which the server has figures.
 * @param {{charts: Chart[], connector?: string, height?: number}} props
 */
function History({ charts, connector, height }) {
  const poll = useApi('history', connector === undefined ? {} : { connector }, { intervalMs: INTERVAL_MS });
  /** @param {Figures} figures */
  function draw({ timesMs, series }) {
    if (timesMs.length < 2) return html`<${Empty} title="No figures yet">The charts begin within ten seconds.<//>`;
    return html`<div class="charts">${charts.map(chart => {
      const lines = Object.entries(chart.lines).flatMap(([name, label]) => {
        const values = series[name];
        return values ? [{ label, values }] : [];
      });
      return lines.length > 0 && html`
        <${Section} key=${chart.title} title=${chart.title} card>
          <${TimeChart} label="${chart.title} in the last hour" timesMs=${timesMs} series=${lines} format=${chart.format} height=${height} />
        <//>`;
    })}</div>`;
  }
  return html`<${Loaded} poll=${poll}>${draw}<//>`;
}

/**
 * The last hour of the node that serves the page: records, bytes, requests, memory and CPU.
 * @param {{height?: number}} props of each chart
 */
export function NodeHistory({ height }) {
  return html`<${History} charts=${NODE} height=${height} />`;
}

/**
 * The last hour of a connector or job: rate, lag and errors.
 * @param {{name: string, height?: number}} props
 */
export function ConnectorHistory({ name, height }) {
  return html`<${History} charts=${CONNECTOR} connector=${name} height=${height} />`;
}
