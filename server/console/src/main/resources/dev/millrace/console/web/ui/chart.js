import * as format from '../lib/format.js';
import { html, useEffect, useRef, useState } from '../lib/preact.js';
import { loadStyles } from '../lib/styles.js';
import { useDark } from '../lib/theme.js';
import { Failure } from './states.js';

/** @typedef {{label: string, values: (number | null)[]}} Series */
/** @typedef {typeof import('../vendor/uplot.js').default} Library */

/** The number of --series-N tokens. */
const COLORS = 6;

const CHARACTER_PIXELS = 6.5;

async function loadLibrary() {
  const [module] = await Promise.all([import('../vendor/uplot.js'), loadStyles(import.meta.resolve('../vendor/uplot.css'))]);
  return module.default;
}

/**
 * Resolves a token, since a canvas knows no CSS variables.
 * @param {HTMLElement} element
 * @param {string} token
 */
function color(element, token) {
  element.style.outlineColor = `var(${token})`;
  return getComputedStyle(element).outlineColor;
}

/** @param {InstanceType<Library>} plot */
const isFlat = plot => plot.series.slice(1).every(({ min, max }) => !min && !max);

/**
 * @param {HTMLElement} element
 * @param {string[]} labels
 * @param {(value: number | null) => string} formatValue
 * @param {number} height
 * @returns {ConstructorParameters<Library>[0]}
 */
function options(element, labels, formatValue, height) {
  const axis = { stroke: color(element, '--text-muted'), font: `11px ${getComputedStyle(element).fontFamily}`, ticks: { show: false } };
  return {
    width: element.clientWidth,
    height,
    padding: [8, 14, 0, 0],
    cursor: { y: false, drag: { x: false, y: false } },
    scales: { y: { range: (_, min, max) => [Math.min(0, min), max > 0 ? max * 1.1 : 1] } },
    axes: [
      { ...axis, size: 22, space: (_, _axis, min, max) => max - min < 180 ? 80 : 48, grid: { show: false },
        values: (_, ticks, _axis, _space, step) => ticks.map(s => format.time(s * 1000).slice(step < 86_400 ? 11 : 5, step < 60 ? 19 : 16)) },
      { ...axis, grid: { stroke: color(element, '--border'), width: 1 }, space: 24,
        // A chart of zeros has no scale.
        values: (plot, ticks) => ticks.map(tick => tick && isFlat(plot) ? '' : formatValue(tick)),
        size: (_, values) => 10 + CHARACTER_PIXELS * Math.max(2, ...(values ?? []).map(each => each.length)) },
    ],
    series: [
      { label: 'Time', value: (_, s) => s === null ? format.UNKNOWN : format.time(s * 1000).slice(11) },
      ...labels.map((label, i) => {
        const stroke = color(element, `--series-${i % COLORS + 1}`);
        return {
          label,
          stroke,
          width: 1.5,
          fill: labels.length === 1 ? stroke.replace('rgb(', 'rgba(').replace(')', ', 0.1)') : undefined,
          points: { show: false },
          value: (/** @type {unknown} */ _, /** @type {number | null} */ value) => formatValue(value),
        };
      }),
    ],
  };
}

/**
 * Lines over time. The legend shows the values at the pointer, or else the last ones.
 * @param {object} props
 * @param {string} props.label describes the chart for a screen reader
 * @param {number[]} props.timesMs ascending
 * @param {Series[]} props.series a value for each time; a null leaves a gap
 * @param {(value: number | null) => string} [props.format]
 * @param {number} [props.height]
 */
export function TimeChart({ label, timesMs, series, format: formatValue = format.compact, height = 160 }) {
  const box = useRef(/** @type {HTMLDivElement | null} */ (null));
  const [library, setLibrary] = useState(/** @type {{Plot?: Library, error?: unknown}} */ ({}));
  const [plot, setPlot] = useState(/** @type {InstanceType<Library> | null} */ (null));
  const dark = useDark();
  const labels = series.map(each => each.label);
  const enough = timesMs.length > 1;

  useEffect(() => {
    loadLibrary().then(Plot => setLibrary({ Plot }), error => setLibrary({ error }));
  }, []);

  useEffect(() => {
    const element = box.current;
    if (!library.Plot || !element) return undefined;
    const created = new library.Plot(options(element, labels, formatValue, height), [[], ...labels.map(() => [])], element);
    const resized = new ResizeObserver(() => requestAnimationFrame(() => created.setSize({ width: element.clientWidth, height })));
    resized.observe(element);
    setPlot(created);
    return () => {
      resized.disconnect();
      created.destroy();
    };
  }, [library, dark, height, enough, JSON.stringify(labels)]);

  useEffect(() => {
    if (!plot || !enough || plot.series.length !== series.length + 1) return undefined;
    const showLast = () => plot.setLegend({ idx: timesMs.length - 1 });
    plot.batch(() => plot.setData(
      [timesMs.map(ms => ms / 1000), ...series.map(each => each.values.map(value => value === null ? null : Number(value)))]));
    if (!plot.over.matches(':hover')) showLast();
    plot.over.addEventListener('mouseleave', showLast);
    return () => plot.over.removeEventListener('mouseleave', showLast);
  }, [plot, timesMs, series]);

  if (library.error) return html`<${Failure} error=${library.error} />`;
  const style = { minHeight: `${height + 22}px` };
  return enough
    ? html`<div key="plot" class="chart" role="img" aria-label=${label} style=${style} ref=${box} />`
    : html`<div key="waiting" class="state" style=${style}>No figures yet</div>`;
}
