import { html } from '../lib/preact.js';

/** Strokes on a grid of 16 by 16. */
const PATHS = {
  pipeline: 'M1.5 6h4v4h-4zM10.5 1.5h4v4h-4zM10.5 10.5h4v4h-4zM5.5 8H8M10.5 3.5H8v9h2.5',
  connector: 'M5.5 1.5v3M10.5 1.5v3M3.5 4.5h9v3a4.5 4.5 0 0 1-9 0zM8 12v2.5',
  job: 'M8 1.5l5.6 3.25v6.5L8 14.5l-5.6-3.25v-6.5zM6.7 5.8v4.4L10.2 8z',
  topic: 'M1.5 4.5h13v7h-13zM5 4.5v7M8 4.5v7M11 4.5v7',
  group: 'M6 7.5a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5zM1.5 13.5a4.5 4 0 0 1 9 0M10.7 2.7a2.5 2.5 0 0 1 0 4.6M12.3 10a4 4 0 0 1 2.2 3.5',
  schema: 'M5.5 2C4 2 3.7 2.7 3.7 4v2c0 1-.5 2-1.7 2 1.2 0 1.7 1 1.7 2v2c0 1.3.3 2 1.8 2M10.5 2c1.5 0 1.8.7 1.8 2v2c0 1 .5 2 1.7 2-1.2 0-1.7 1-1.7 2v2c0 1.3-.3 2-1.8 2',
  node: 'M2 2.5h12v4.5H2zM2 9h12v4.5H2zM4.5 4.75h.1M4.5 11.25h.1',
  database: 'M2.5 4c0-3 11-3 11 0s-11 3-11 0v8c0 3 11 3 11 0V4M2.5 8c0 3 11 3 11 0',
  source: 'M6 2.5H2.5v11H6M6 8h8M11 5l3 3-3 3',
  sink: 'M10 2.5h3.5v11H10M2 8h8M7 5l3 3-3 3',
  table: 'M2 2.5h12v11H2zM2 6.2h12M2 9.8h12M6.5 6.2v7.3',
  chart: 'M2 2v12h12M5 10l3-4 2.5 2.5L14 4',
  search: 'M7 12A5 5 0 1 0 7 2a5 5 0 0 0 0 10zM10.7 10.7L14 14',
  filter: 'M2 3h12L9.5 8.5V13l-3-1.5v-3z',
  plus: 'M8 3v10M3 8h10',
  minus: 'M3 8h10',
  close: 'M3.5 3.5l9 9M12.5 3.5l-9 9',
  check: 'M3 8.5l3.2 3.2L13 4.5',
  copy: 'M5.5 5.5H14V14H5.5zM2.5 10.5H2V2h8.5v.5',
  edit: 'M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.5 4l2.5 2.5',
  trash: 'M2.5 4h11M6 4V2h4v2M4 4l.6 10h6.8L12 4M6.7 7v4M9.3 7v4',
  play: 'M4.5 2.5v11L13 8z',
  pause: 'M5.5 3v10M10.5 3v10',
  stop: 'M3.5 3.5h9v9h-9z',
  refresh: 'M13.5 8A5.5 5.5 0 1 1 12 4.2l1.5 1.6M13.5 2.3v3.5H10',
  undo: 'M5.5 3l-3 3 3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7',
  clock: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM8 4.8V8l2.2 1.4',
  download: 'M8 2v8M4.7 7L8 10.3 11.3 7M2.5 13.5h11',
  send: 'M14 2L9.8 14 7 9 2 6.2zM14 2L7 9',
  terminal: 'M3 4.5L6.5 8 3 11.5M8.5 12H13',
  info: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM8 7.5V11M8 5.2v.1',
  help: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM6.2 6.5a1.8 1.8 0 1 1 2.7 1.5c-.6.4-.9.6-.9 1.2M8 11.2v.1',
  warning: 'M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v.1',
  inbox: 'M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.5h3l1-1.5H14',
  up: 'M4 10l4-4 4 4',
  down: 'M4 6l4 4 4-4',
  left: 'M10 4L6 8l4 4',
  right: 'M6 4l4 4-4 4',
  lock: 'M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2M8 9.7v1.1',
  leave: 'M6.5 2.5h-4v11h4M6.5 8H14M11.3 5.3L14 8l-2.7 2.7',
  menu: 'M2.5 4h11M2.5 8h11M2.5 12h11',
  sun: 'M8 10.8a2.8 2.8 0 1 0 0-5.6 2.8 2.8 0 0 0 0 5.6zM8 1.5v1M8 13.5v1M1.5 8h1M13.5 8h1M3.4 3.4l.7.7M11.9 11.9l.7.7M3.4 12.6l.7-.7M11.9 4.1l.7-.7',
  moon: 'M13.5 9.5A5.8 5.8 0 1 1 6.5 2.5a5.2 5.2 0 0 0 7 7z',
};

/** @typedef {keyof typeof PATHS} IconName */

/**
 * A decoration: the text beside it, or the label of its button, has the meaning.
 * @param {{name: IconName}} props
 */
export function Icon({ name }) {
  return html`<svg class="icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
}
