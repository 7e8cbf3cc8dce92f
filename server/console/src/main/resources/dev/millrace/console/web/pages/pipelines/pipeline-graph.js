import { Graph } from '../../ui/graph.js';
import { format, html, setQuery, useQuery } from '../../ui/index.js';
import { pluginLabel } from '../connectors/shared.js';
import { isDeadLetters, sizeText, toneOf, unitOf } from './model.js';

/** @typedef {import('./model.js').Part} Part */
/** @typedef {import('./model.js').TopicNode} TopicNode */
/** @typedef {import('../../ui/graph.js').GraphNode} GraphNode */

/** A node's id is the key and the value that select it in the address. */
export const partId = (/** @type {string} */ name) => `part:${name}`;
export const topicId = (/** @type {string} */ name) => `topic:${name}`;

/** @param {string} state */
const inWords = state => state.charAt(0) + state.slice(1).toLowerCase();

/**
 * @param {Part} part
 * @returns {GraphNode}
 */
function partNode({ name, label, type, plugin, health, throughput }) {
  const { recordsPerSecond, records, lag, failedRecords } = throughput;
  const tone = toneOf(health.state);
  const since = health.since === null ? '' : ` for ${format.duration(Math.max(1, Math.round((Date.now() - health.since) / 1000)) * 1000)}`;
  const state = health.state === 'RUNNING'
    ? html`<span title=${plugin}>${type === 'job' ? `Job · ${plugin}` : pluginLabel(plugin)}</span>`
    : html`<span class="node-state" title=${health.cause}>${health.state === 'WAITING' ? health.cause : inWords(health.state)}${since}</span>`;
  const body = html`
    ${state}
    <span class="node-figures">
      <strong>${format.rate(recordsPerSecond)}</strong>
      <span>${type === 'source' ? `${format.compact(records)} read` : `lag ${format.compact(lag)}`}</span>
      ${failedRecords > 0 && html`<span class="toned warn">${format.compact(failedRecords)} failed</span>`}
    </span>`;
  return { id: partId(name), title: label, icon: type, tone, dashed: health.state === 'WAITING', width: 176, height: 72, body };
}

/**
 * @param {TopicNode} node
 * @returns {GraphNode}
 */
function topicNode(node) {
  const { label, count, size, recordsPerSecond } = node;
  const records = size?.records;
  const letters = isDeadLetters(node);
  const missing = node.topics.length === 0;
  const amount = `${sizeText(size, format.compact)} ${unitOf(node)}${records === 1 ? '' : 's'}`;
  const names = node.topics.map(topic => topic.name.slice(label.lastIndexOf('.') + 1)).join(', ');
  const body = html`
    ${count > 1 && html`<span title=${names}>${format.count(count, 'topic')}${names && `: ${names}`}</span>`}
    ${missing ? html`<span>Does not exist yet</span>` : html`
      <span class="node-figures">
        ${recordsPerSecond ? html`<strong>${format.rate(recordsPerSecond)}</strong>` : null}
        <span class=${letters && records ? 'toned warn' : ''}>${amount}</span>
      </span>`}`;
  return { id: topicId(node.first), title: label, icon: letters ? 'inbox' : 'topic', quiet: true, dashed: missing, width: 156, height: count > 1 ? 70 : 52, body };
}

/** @param {{pipeline: import('./model.js').Pipeline}} props */
export function PipelineGraph({ pipeline: { parts, topics } }) {
  const query = useQuery();
  const moving = new Set(parts.filter(part => part.throughput.recordsPerSecond > 0).map(part => part.name));
  // A part without a growing input is working off its lag.
  const fed = new Set(topics.filter(node => node.recordsPerSecond).flatMap(node => node.readers));
  const ordered = topics.toSorted((one, other) => Number(isDeadLetters(one)) - Number(isDeadLetters(other)));
  const edges = ordered.flatMap(node => {
    const id = topicId(node.first);
    const grows = Boolean(node.recordsPerSecond);
    return [
      ...node.writers.map(name => ({ from: partId(name), to: id, active: grows && moving.has(name) })),
      ...node.readers.map(name => ({ from: id, to: partId(name), active: moving.has(name) && (grows || !fed.has(name)) })),
      ...node.rejecters.map(name => ({ from: partId(name), to: id, dashed: true })),
    ];
  });
  const selected = query.part === undefined ? query.topic && topicId(query.topic) : partId(query.part);
  /** @param {string} id */
  function select(id) {
    const [key, ...name] = id.split(':');
    setQuery({ part: null, topic: null, records: null, [key]: id === selected ? null : name.join(':') }, { replace: false });
  }
  return html`
    <${Graph} label="The pipeline's parts and topics" nodes=${[...parts.map(partNode), ...ordered.map(topicNode)]} edges=${edges}
      selected=${selected} onSelect=${select} />`;
}
