import { api, messageOf } from '../lib/api.js';
import { usePoll } from '../lib/poll.js';
import { html, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { loadStyles } from '../lib/styles.js';
import { Button } from './button.js';
import { Icon } from './icon.js';
import { Loading, Notice } from './states.js';

await loadStyles(import.meta.resolve('../styles/graph.css'));

/**
 * @typedef {object} GraphNode
 * @property {string} id
 * @property {string} title
 * @property {number} width in pixels
 * @property {number} height 34 for the title, and 18 for each line of the body
 * @property {import('./icon.js').IconName} [icon]
 * @property {import('../lib/preact.js').Children} [body] elements of one line each
 * @property {import('./badge.js').Tone} [tone] warn and bad color the whole node, the others its icon
 * @property {boolean} [quiet] for the nodes between the important ones
 * @property {boolean} [dashed]
 */

/** @typedef {{from: string, to: string, active?: boolean, dashed?: boolean}} GraphEdge an active edge shows motion */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{width: number, height: number, nodes: Point[], edges: Point[][]}} Layout */

/** The limits of the server's Shape. */
const NODES_MAX = 300;
const EDGES_MAX = 600;

/** A wider graph scrolls, since its text would be too small. */
const ZOOM_MIN = 0.8;

/** A graph with buttons for its zoom opens at least this large. Fit shrinks it to any width. */
const OPENING_ZOOM_MIN = 0.7;
const ZOOM_MAX = 2;
const ZOOM_STEP = 1.25;

/** The room for a graph's padding, and for a line below it. */
const BELOW_HEIGHT = 120;

/** The level end of an edge. */
const ARROW_LENGTH = 8;

/** @type {Record<string, [number, number] | undefined>} */
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/**
 * Returns the indexes of the nodes, each after those that lead to it. This is the order for the Tab key and on a phone.
 * @param {GraphNode[]} nodes
 * @param {GraphEdge[]} edges
 */
function readingOrder(nodes, edges) {
  const into = Map.groupBy(edges, edge => edge.to);
  const outOf = Map.groupBy(edges, edge => edge.from);
  const indexes = new Map(nodes.map((node, i) => [node.id, i]));
  const placed = new Set();
  const walked = new Set();
  /** @type {number[]} */
  const order = [];
  /** @param {string} id */
  function place(id) {
    if (placed.has(id)) return;
    placed.add(id);
    into.get(id)?.forEach(edge => place(edge.from));
    order.push(Number(indexes.get(id)));
  }
  /** @param {string} id */
  function walk(id) {
    if (walked.has(id)) return;
    walked.add(id);
    place(id);
    outOf.get(id)?.forEach(edge => walk(edge.to));
  }
  nodes.forEach(node => walk(node.id));
  return order;
}

/**
 * Joins the points with curves that begin and end level.
 * @param {Point[]} points
 */
function curve(points) {
  return points.map(({ x, y }, i) => {
    const before = points[i - 1];
    return before ? `C${(before.x + x) / 2} ${before.y} ${(before.x + x) / 2} ${y} ${x} ${y}` : `M${x} ${y}`;
  }).join('');
}

/** @param {{edge: GraphEdge, points: Point[], selected?: string}} props */
function Edge({ edge, points, selected }) {
  const end = points[points.length - 1];
  const line = `${curve(points.with(-1, { x: end.x - ARROW_LENGTH, y: end.y }))}H${end.x}`;
  const states = [edge.dashed && 'dashed', edge.active && 'active', [edge.from, edge.to].includes(String(selected)) && 'selected'];
  return html`
    <g class="graph-edge ${states.filter(Boolean).join(' ')}">
      <path class="graph-line" d=${line} />
      <path d="M${end.x - 5} ${end.y - 3.5}l4 3.5-4 3.5" />
      ${edge.active && html`<path class="graph-flow" d=${line} />`}
    </g>`;
}

/**
 * Moves the focus to the nearest node in the direction of an arrow key.
 * @param {KeyboardEvent & {currentTarget: HTMLElement, target: HTMLElement}} event
 */
function moveFocus(event) {
  const direction = ARROWS[event.key];
  if (!direction || event.altKey || event.metaKey) return;
  const centre = (/** @type {Element} */ element) => {
    const box = element.getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  const [x, y] = centre(event.target);
  const [nearest] = [...event.currentTarget.querySelectorAll('.graph-node')]
    .map(node => {
      const [dx, dy] = [centre(node)[0] - x, centre(node)[1] - y];
      return { node, ahead: dx * direction[0] + dy * direction[1], aside: Math.abs(dx * direction[1] + dy * direction[0]) };
    })
    .filter(({ ahead }) => ahead > 20)
    .sort((one, other) => one.ahead + 2 * one.aside - (other.ahead + 2 * other.aside));
  if (nearest?.node instanceof HTMLElement) {
    event.preventDefault();
    nearest.node.focus();
  }
}

/**
 * Returns the graph with its layout. While that of a new shape loads, it returns the previous graph.
 * @param {GraphNode[]} nodes
 * @param {GraphEdge[]} edges
 * @param {boolean} [downward] the server lays out its mirror image, with x and y swapped
 */
function useLaidOut(nodes, edges, downward) {
  const indexes = new Map(nodes.map((node, i) => [node.id, i]));
  const shape = {
    nodes: nodes.map(({ width, height }) => downward ? { width: height, height: width } : { width, height }),
    edges: edges.map(edge => ({ from: indexes.get(edge.from), to: indexes.get(edge.to) })),
  };
  const fits = nodes.length <= NODES_MAX && edges.length <= EDGES_MAX;
  const poll = usePoll(async signal => fits ? api.post('layout', shape, { signal }) : null, [JSON.stringify(shape)], { intervalMs: 0 });
  const drawn = useRef(/** @type {{nodes: GraphNode[], edges: GraphEdge[], layout?: Layout, problem: string} | null} */ (null));
  if (!poll.loading) {
    drawn.current = { nodes, edges, layout: poll.data, problem: fits ? messageOf(poll.error) : 'The graph is too large to draw' };
  }
  return drawn.current;
}

/** @param {{zoom: number, fitting: number, onChange: (zoom: number) => void}} props */
function ZoomButtons({ zoom, fitting, onChange }) {
  return html`
    <div class="row graph-zoom" role="group" aria-label="Zoom">
      <${Button} icon="minus" label="Zoom out" onClick=${() => onChange(zoom / ZOOM_STEP)} />
      <output class="muted small">${Math.round(100 * zoom)}%</output>
      <${Button} icon="plus" label="Zoom in" onClick=${() => onChange(Math.min(ZOOM_MAX, zoom * ZOOM_STEP))} />
      <${Button} onClick=${() => onChange(fitting)}>Fit<//>
    </div>`;
}

/**
 * A directed graph from left to right. On a phone, and when it can't be drawn, it is a column.
 * @param {object} props
 * @param {string} props.label
 * @param {GraphNode[]} props.nodes the first ones are at the top
 * @param {GraphEdge[]} props.edges between those nodes
 * @param {string} [props.selected] a node's id
 * @param {(id: string) => void} [props.onSelect]
 * @param {boolean} [props.downward] from top to bottom, which suits a long graph
 * @param {import('../lib/preact.js').Children} [props.tools] with these, the graph fits the window and has buttons for its zoom
 */
export function Graph({ label, selected, onSelect, downward, tools, ...wanted }) {
  const drawn = useLaidOut(wanted.nodes, wanted.edges, downward);
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const [room, setRoom] = useState({ width: Infinity, height: Infinity });
  const [chosenZoom, setZoom] = useState(/** @type {number | null} */ (null));
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => requestAnimationFrame(() => setRoom({
      width: entry.contentRect.width,
      height: innerHeight - entry.target.getBoundingClientRect().top - scrollY - BELOW_HEIGHT,
    })));
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  if (!drawn) return html`<div key="box" class="graph" ref=${box}><${Loading} /></div>`;

  const { nodes, edges, layout, problem } = drawn;
  const titles = new Map(nodes.map(node => [node.id, node.title]));
  const into = Map.groupBy(edges, edge => edge.to);
  const [width, height] = downward ? [layout?.height ?? 1, layout?.width ?? 1] : [layout?.width ?? 1, layout?.height ?? 1];
  const widthZoom = Math.min(1, (room.width - 1) / width);
  const fitting = Math.min(widthZoom, Math.max(OPENING_ZOOM_MIN, room.height / height));
  const zoom = chosenZoom ?? (tools ? Math.max(OPENING_ZOOM_MIN, fitting) : Math.max(ZOOM_MIN, widthZoom));
  const size = layout && { '--width': `${width}px`, '--height': `${height}px`, '--zoom': zoom };
  const [x, y] = downward ? ['--y', '--x'] : ['--x', '--y'];
  return html`
    ${tools && html`<div class="row graph-tools">${tools}${layout && html`<${ZoomButtons} zoom=${zoom} fitting=${fitting} onChange=${setZoom} />`}</div>`}
    <div key="box" class="graph ${layout ? 'laid-out' : ''}" ref=${box}>
      ${!layout && html`<${Notice} tone="warn">${problem}. Its nodes are listed instead.<//>`}
      <div class="graph-canvas" style=${size} role="group" aria-label=${label} onKeyDown=${moveFocus}>
        ${layout && html`
          <svg width=${width} height=${height} aria-hidden="true">
            <g transform=${downward ? 'matrix(0 1 1 0 0 0)' : undefined}>
              ${edges.map((edge, i) => html`<${Edge} key=${`${edge.from} ${edge.to}`} edge=${edge} points=${layout.edges[i]} selected=${selected} />`)}
            </g>
          </svg>`}
        ${readingOrder(nodes, edges).map(i => {
          const node = nodes[i];
          const place = layout && { [x]: `${layout.nodes[i].x}px`, [y]: `${layout.nodes[i].y}px`, '--width': `${node.width}px`, '--height': `${node.height}px` };
          const use = onSelect ? { type: 'button', 'aria-pressed': node.id === selected, onClick: () => onSelect(node.id) } : { tabIndex: 0 };
          const origins = into.get(node.id)?.map(edge => titles.get(edge.from));
          return html`
            <${onSelect ? 'button' : 'div'} key=${node.id} style=${place} data-node=${node.id} ...${use}
                class="graph-node ${node.tone ?? 'neutral'} ${node.quiet ? 'quiet' : ''} ${node.dashed ? 'dashed' : ''}">
              <span class="graph-title" title=${node.title}>${node.icon && html`<${Icon} name=${node.icon} />`}<span class="truncate">${node.title}</span></span>
              ${node.body}
              ${origins && html`<span class="graph-origins">from ${origins.join(', ')}</span>`}
            <//>`;
        })}
      </div>
    </div>`;
}
