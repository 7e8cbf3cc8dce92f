import { Badge, Button, html, useEffect, useRef, useState } from '../../ui/index.js';
import { grouped, timeOf } from './chart-form.js';

/** @typedef {{label: string, text: string}} Bar text is the value with all its digits */
/** @typedef {(string | null)[]} Row */

const BARS_MAX = 10;
const STEP_MS = 1600;

/** A result that has changed within this time shows its latest frame. */
const LIVE_MS = 15_000;

/** Fewer frames are no film. */
const REPLAYED_MIN = 5;

/**
 * The largest values, as bars that glide to their places.
 * @param {{bars: Bar[], places: number}} props places is the height in bars
 */
function Bars({ bars, places }) {
  const ranked = bars.toSorted((one, other) => Number(other.text) - Number(one.text)).slice(0, BARS_MAX);
  const max = Number(ranked[0].text) || 1;
  // A bar that has left the ranking stays below it for one more change, so that it can glide out.
  const shown = useRef({ key: '', now: ranked, before: ranked });
  const key = JSON.stringify(ranked);
  if (shown.current.key !== key) shown.current = { key, now: ranked, before: shown.current.now };
  const gone = shown.current.before.filter(bar => !ranked.some(({ label }) => label === bar.label));
  // Moving an element in the document would end its transition, so their order is that of the labels.
  const drawn = [...ranked, ...gone].map((bar, i) => ({ ...bar, place: i < ranked.length ? i : -1 }))
    .sort((one, other) => one.label < other.label ? -1 : 1);
  return html`
    <div class="bars" style=${{ '--places': places }} role="img" aria-label=${ranked.map(bar => `${bar.label}: ${bar.text}`).join(', ')}>
      ${drawn.map(({ label, text, place }) => html`
        <div key=${label} class="bar ${place < 0 ? 'gone' : ''}"
            style=${{ '--place': place < 0 ? places : place, '--share': Math.min(1, Number(text) / max) }}>
          <span class="truncate" title=${label}>${label}</span>
          <span class="bar-track"><span class="bar-fill" /><span class="bar-value">${grouped(text)}</span></span>
        </div>`)}
    </div>`;
}

/**
 * Returns whether a result has changed lately.
 * @param {Row[]} values
 */
function useIsChanging(values) {
  const content = JSON.stringify(values);
  const first = useRef(content);
  const [changing, setChanging] = useState(false);
  useEffect(() => {
    if (content === first.current) return undefined;
    first.current = '';
    setChanging(true);
    const timer = setTimeout(() => setChanging(false), LIVE_MS);
    return () => clearTimeout(timer);
  }, [content]);
  return changing;
}

/**
 * Chooses among the times of a result: the latest while it changes, and one after the other while it stands still.
 * @param {string[]} times ascending
 * @param {boolean} changing
 */
function useFrame(times, changing) {
  const [playing, setPlaying] = useState(() => !matchMedia('(prefers-reduced-motion: reduce)').matches);
  const [chosen, choose] = useState('');
  const replays = playing && !changing && times.length >= REPLAYED_MIN;
  const index = (playing && !replays) || !times.includes(chosen) ? times.length - 1 : times.indexOf(chosen);
  const next = times[(index + 1) % times.length];
  useEffect(() => {
    const timer = replays ? setTimeout(() => choose(next), STEP_MS) : 0;
    return () => clearTimeout(timer);
  }, [replays, next]);
  /** @param {number} at */
  function hold(at) {
    setPlaying(false);
    choose(times[at]);
  }
  return { index, playing, replays, hold, play: () => setPlaying(true) };
}

/**
 * Ranks the rows by a measure. A result with several times has a frame for each.
 * @param {{values: Row[], form: import('./chart-form.js').ChartForm, measure: number}} props
 */
export function RankedBars({ values, form, measure }) {
  const frames = Map.groupBy(values, row => row[form.time] ?? '');
  const times = [...frames.keys()].sort((one, other) => timeOf(one) - timeOf(other));
  const changing = useIsChanging(values);
  const { index, playing, replays, hold, play } = useFrame(times, changing);
  const rows = frames.get(times[index]) ?? [];
  const places = Math.min(BARS_MAX, Math.max(...[...frames.values()].map(frame => frame.length)));
  return html`
    <${Bars} places=${places} bars=${rows.map(row => ({ label: row[form.label] ?? 'NULL', text: row[measure] ?? '' }))} />
    ${rows.length > BARS_MAX && html`<p class="muted small">The largest ${BARS_MAX} of ${rows.length} rows. The table has all.</p>`}
    ${form.time >= 0 && html`
      <div class="row frames">
        ${times.length >= REPLAYED_MIN || !playing ? html`
          <${Button} kind="quiet" icon=${playing ? 'pause' : 'play'} label=${playing ? 'Hold this time' : 'Play'} onClick=${playing ? () => hold(index) : play} />` : null}
        ${times.length > 1 && html`
          <input class="grow" type="range" aria-label="Time" aria-valuetext=${times[index]} max=${times.length - 1} value=${index}
            onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => hold(event.currentTarget.valueAsNumber)} />`}
        <span class="muted small numeric">${times[index].replace(/\.0+$/, '')}</span>
        ${replays ? html`<${Badge}>Replay<//>` : playing && changing && html`<${Badge} tone="info">Live<//>`}
      </div>`}`;
}
