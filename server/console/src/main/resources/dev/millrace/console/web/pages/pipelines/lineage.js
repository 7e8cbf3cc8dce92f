import { Graph } from '../../ui/graph.js';
import { html, setQuery, useApi, useQuery } from '../../ui/index.js';
import { Current } from './current.js';
import { verdictOf } from './model.js';
import { topicId } from './pipeline-graph.js';

/**
 * Shows which table feeds which result of a job, each with the worst verdict among its targets.
 * @param {{name: string | null, tables: import('./model.js').TableVerdict[]}} props
 */
export function Lineage({ name, tables }) {
  const { topic: chosen } = useQuery();
  const verdicts = Map.groupBy(tables, table => table.table);
  /** @param {{topic: string, inputs: string[]}[]} results */
  function draw(results) {
    const nodes = [...new Set(results.flatMap(({ topic, inputs }) => [...inputs, topic]))].map(topic => {
      const worst = verdicts.get(topic)?.[0];
      const isResult = results.some(result => result.topic === topic);
      return {
        id: topicId(topic), title: topic, icon: isResult ? 'job' : 'table', quiet: !isResult, tone: worst && verdictOf(worst).tone, width: 240, height: 52,
        body: html`<span class="node-state" title=${worst?.cause?.text}>${worst ? `${verdictOf(worst).state} in ${worst.part}` : 'Topic'}</span>`,
      };
    });
    const edges = results.flatMap(({ topic, inputs }) => inputs.map(input => ({ from: topicId(input), to: topicId(topic) })));
    /** @param {string} id */
    function select(id) {
      const topic = nodes.find(node => node.id === id)?.title;
      setQuery({ part: null, topic, records: topic }, { replace: false });
    }
    return html`<${Graph} label="The inputs of each result" nodes=${nodes} edges=${edges} selected=${chosen && topicId(chosen)} onSelect=${select} />`;
  }
  return html`<${Current} poll=${useApi('pipelines/lineage', { name }, { intervalMs: 10_000, awaitsContent: true })}>${draw}<//>`;
}
