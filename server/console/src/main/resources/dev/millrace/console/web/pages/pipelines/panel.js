import { ConnectorHistory } from '../../ui/history.js';
import {
  Badge, Button, CodeHelp, Empty, format, href, html, Notice, Properties, SelectField, setQuery, Status, useApi, useEffect, useQuery, useRef,
} from '../../ui/index.js';
import { mirrorFigures, phaseCounts } from '../connectors/mirror.js';
import { Notes } from '../connectors/notes.js';
import { pluginLabel, troubleText } from '../connectors/shared.js';
import { LiveRecords } from '../records/live-records.js';
import { isDeadLetters, sizeText, toneOf, unitOf } from './model.js';
import { partId, topicId } from './pipeline-graph.js';

/** @typedef {import('./model.js').Part} Part */
/** @typedef {import('./model.js').TopicNode} TopicNode */
/** @typedef {import('../../lib/preact.js').Children} Children */

const RECORDS_SHOWN = 8;

/**
 * The frame of a node's details. It takes the focus, and Escape returns that to the node.
 * @param {{id: string, title: string, status: Children, link: Children, children?: Children}} props
 */
function Frame({ id, title, status, link, children }) {
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(() => {
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [id]);
  function close() {
    setQuery({ part: null, topic: null, records: null }, { replace: false });
    /** @type {HTMLElement | null} */ (document.querySelector(`[data-node="${CSS.escape(id)}"]`))?.focus();
  }
  return html`
    <section ref=${box} class="card stack node-panel" tabindex="-1" aria-label=${title}
        onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === 'Escape' && close()}>
      <header class="row">
        <h2>${title}</h2>${status}<span class="grow" />${link}
        <${Button} kind="quiet" icon="close" label="Close the panel" onClick=${close} />
      </header>
      ${children}
    </section>`;
}

/**
 * Returns the topic in the address, or else the first.
 * @param {{value: string, label: string}[]} choices
 */
function useChosenTopic(choices) {
  const { records } = useQuery();
  return (choices.find(choice => choice.value === records) ?? choices[0])?.value;
}

/** @param {{choices: {value: string, label: string}[], figures: Children}} props */
function Records({ choices, figures }) {
  const topic = useChosenTopic(choices);
  return html`
    <div class="node-details">
      <div class="stack">
        ${figures}
        ${choices.length > 1 && html`
          <${SelectField} label="Records" value=${topic} options=${choices} onChange=${(/** @type {string} */ records) => setQuery({ records })} />`}
      </div>
      ${topic ? html`<${LiveRecords} key=${topic} topic=${topic} rows=${RECORDS_SHOWN} />`
        : html`<${Empty} title="No records yet">They appear here when the topic exists.<//>`}
    </div>`;
}

/** @param {{part: Part, pipeline: import('./model.js').Pipeline}} props */
function PartPanel({ part, pipeline: { topics, local } }) {
  const { name, type, health, throughput } = part;
  const details = useApi('connectors/details', { name }, { intervalMs: 10_000 }).data;
  /** @type {(end: 'writers' | 'readers' | 'rejecters', words: string) => {value: string, label: string}[]} */
  const at = (end, words) => topics.filter(node => node[end].includes(name))
    .flatMap(node => node.topics.map(topic => ({ value: topic.name, label: `${words} ${topic.name}` })));
  // The cause of a job's trouble is in its input.
  const [written, read] = [at('writers', 'written to'), at('readers', 'read from')];
  const passing = health.cause ? [...read, ...written] : [...written, ...read];
  const figures = html`
    <${Properties} items=${[
      type === 'job' ? ['Class', part.plugin] : ['Plugin', pluginLabel(part.plugin)],
      ['Rate', format.rate(throughput.recordsPerSecond)],
      ['Records', format.number(throughput.records)],
      part.group !== null && ['Lag', html`<a href=${href(['groups', part.group])}>${format.number(throughput.lag)}</a>`],
      ...part.mirror ? [...mirrorFigures(part.mirror), ['Tables', phaseCounts(part.mirror)]] : [],
      ['Failed records', format.number(throughput.failedRecords)],
      [type === 'job' ? 'Instances' : 'Tasks', part.workers.length],
      !local && part.workers.length > 0 && ['Workers', [...new Set(part.workers)].join(', ')],
    ]} />`;
  const link = html`<${Button} icon=${type === 'job' ? 'job' : 'connector'} href=${href([type === 'job' ? 'jobs' : 'connectors', name])}>Open the ${type}<//>`;
  return html`
    <${Frame} id=${partId(name)} title=${part.label} link=${link} status=${html`<${Status} state=${health.state} tone=${toneOf(health.state)} />`}>
      ${health.cause && html`<${Notice} tone=${toneOf(health.state)}>${health.since !== null && `${troubleText(health)}: `}${health.cause}<//>`}
      ${throughput.lastError && !health.cause && html`<${Notice} tone="warn">Last error: ${throughput.lastError}<//>`}
      ${part.warnings.map(warning => html`<${Notice} tone="warn">${warning}<//>`)}
      <${Notes} parts=${details?.parts ?? []} />
      <${CodeHelp} codes=${part.codes} />
      <${Records} figures=${figures} choices=${[...passing, ...at('rejecters', 'set aside in')]} />
      <${ConnectorHistory} key=${name} name=${name} height=${110} />
    <//>`;
}

/** @param {{node: TopicNode}} props */
function TopicPanel({ node }) {
  const choices = node.topics.map(({ name }) => ({ value: name, label: name }));
  const chosen = useChosenTopic(choices);
  const topic = node.topics.find(({ name }) => name === chosen);
  const labels = { 'dead letter': 'Pending', record: 'Records', row: 'Rows', change: 'Changes' };
  const estimate = typeof topic?.records === 'number' ? { records: topic.records, exact: topic.records === 0 } : null;
  const figures = html`
    <${Properties} items=${[
      node.count > 1 && ['Topic', chosen],
      ['Rate', format.rate((node.count === 1 ? node : topic)?.recordsPerSecond)],
      [node.count === 1 ? labels[unitOf(node)] : 'Records', sizeText(node.count === 1 ? node.size : estimate, format.number)],
      ['Size', format.bytes(topic?.sizeBytes)],
      ['Partitions', topic?.partitions],
    ]} />`;
  const kind = node.count > 1 ? format.count(node.count, 'topic') : isDeadLetters(node) ? 'Dead letters' : 'Topic';
  return html`
    <${Frame} id=${topicId(node.first)} title=${node.label} status=${html`<${Badge}>${kind}<//>`}
        link=${chosen && html`<${Button} icon="topic" href=${href(['topics', chosen])}>Open the topic<//>`}>
      <${Records} figures=${figures} choices=${choices} />
    <//>`;
}

/**
 * The figures and the records of the node in the address.
 * @param {{pipeline: import('./model.js').Pipeline}} props
 */
export function Panel({ pipeline }) {
  const { parts, topics } = pipeline;
  const query = useQuery();
  const part = parts.find(({ name }) => name === query.part);
  if (part) return html`<${PartPanel} part=${part} pipeline=${pipeline} />`;
  const node = topics.find(each => each.first === query.topic || each.topics.some(({ name }) => name === query.topic));
  return node && html`<${TopicPanel} node=${node} />`;
}
