import { Graph } from '../../ui/graph.js';
import { format, href, html, navigate } from '../../ui/index.js';
import { KINDS, MissingWorkers, NoInstance, REASONS, shortName } from './shared.js';

/** @typedef {import('./shared.js').Inside} Inside */
/** @typedef {import('../../ui/graph.js').GraphNode} GraphNode */

const TITLE_HEIGHT = 34;
const LINE_HEIGHT = 18;

/**
 * Returns a node that is as wide as its texts, within limits.
 * @param {Omit<GraphNode, 'width' | 'height'>} node
 * @param {string[]} lines
 * @returns {GraphNode}
 */
function sized(node, lines) {
  const width = Math.max(node.title.length * 7.5 + (node.icon ? 22 : 0), ...lines.map(line => line.length * 7.5)) + 24;
  return {
    ...node,
    width: Math.round(Math.min(220, width)),
    height: TITLE_HEIGHT + LINE_HEIGHT * lines.length,
    body: lines.map(line => html`<span>${line}</span>`),
  };
}

/**
 * Returns the graph, and the page to which each node leads. A source or sink is drawn as its topic.
 * @param {string} job
 * @param {Inside} inside
 */
function graphOf(job, { applicationId, operators, stores, dropped }) {
  /** @type {Map<string, GraphNode>} */
  const nodes = new Map();
  /** @type {Map<string, import('../../ui/graph.js').GraphEdge>} */
  const edges = new Map();
  /** @type {Map<string, string>} */
  const links = new Map();
  /** @type {(from: string[], to: string[], dashed?: boolean) => void} */
  const connect = (from, to, dashed) => from.forEach(one => to.forEach(other => {
    edges.set(JSON.stringify([one, other]), { from: one, to: other, dashed });
  }));

  /** @param {string} name */
  function topic(name) {
    const id = `topic:${name}`;
    const internal = name.startsWith(`${applicationId}-`) && name.endsWith('-repartition');
    nodes.set(id, sized({ id, icon: 'topic', tone: 'info', title: internal ? 'repartition' : name, dashed: internal }, []));
    links.set(id, href(['topics', name]));
    return id;
  }

  /** @param {string} name */
  function store(name) {
    const id = `store:${name}`;
    const kind = stores.find(each => each.name === name)?.kind;
    nodes.set(id, sized({ id, icon: 'database', title: shortName(name) }, [kind ? `${KINDS[kind]} store` : 'Store']));
    links.set(id, href(['jobs', job], { tab: 'stores', store: name }));
    return id;
  }

  /** @param {import('./shared.js').Operator} operator */
  function place({ name, reads, pattern, writes }) {
    const id = `operator:${name}`;
    const tallies = dropped.filter(tally => tally.operator === name);
    if (!pattern && reads.length + writes.length > 0) return [...reads, ...writes].map(topic);
    const lines = [...pattern ? [pattern] : [], ...tallies.map(tally => `${format.number(tally.count)} ${REASONS[tally.reason]}`)];
    nodes.set(id, sized({ id, title: shortName(name), quiet: !tallies.length, tone: tallies.length ? 'warn' : undefined }, lines));
    if (tallies.length) links.set(id, href(['jobs', job], { tab: 'dropped' }));
    return [id];
  }

  const places = new Map(operators?.map(operator => [operator.name, place(operator)]));
  for (const { name, parents, stores: used } of operators ?? []) {
    const own = places.get(name) ?? [];
    connect(parents.flatMap(parent => places.get(parent) ?? []), own);
    connect(own, used.map(store), true);
  }
  return { nodes: [...nodes.values()], edges: [...edges.values()].filter(edge => edge.from !== edge.to), links };
}

/** @param {{name: string, inside: Inside}} props */
export function Topology({ name, inside }) {
  if (!inside.operators) return html`<${NoInstance} inside=${inside} />`;
  const { nodes, edges, links } = graphOf(name, inside);
  /** @param {string} id */
  function open(id) {
    const link = links.get(id);
    if (link) navigate(link);
  }
  return html`
    <${MissingWorkers} missing=${inside.missing} />
    <${Graph} label="Topology" nodes=${nodes} edges=${edges} onSelect=${open} />
    <p class="muted small">A topic opens its records, and a store its look-up.</p>`;
}
