import { breakable, Button, Code, ErrorNotice, figure, format, html, LocalTable, Notice, path, Section, Status, useApi, useState } from '../../ui/index.js';
import { ACTIONS, CancelButton, OperationDialog } from './dialog.js';

/** @typedef {import('./operation.js').Action} Action */
/** @typedef {import('./operation.js').State} State */

/** Each answer costs the worker a read of its history. */
const SLOWLY = { intervalMs: 10_000 };

/** @type {[Action, import('../../ui/icon.js').IconName, string][]} with the type of part that the action needs */
const BUTTONS = [['verify', 'check', 'sink'], ['reload', 'download', 'source'], ['recompute', 'undo', 'job']];

/** @typedef {{part: string, table: string, rows: number, missing: number, extra: number, different: number}} Compared */
/** @typedef {{succeeded: boolean, summary: string[], compared: Compared[] | null, unlisted: number}} Verification */

/** @param {Compared} table */
const differencesOf = table => /** @type {const} */ (['missing', 'extra', 'different'])
  .filter(kind => table[kind] > 0).map(kind => `${format.number(table[kind])} ${kind}`).join(', ');

/** @type {import('../../ui/table.js').Column<Compared>[]} */
const COLUMNS = [
  { key: 'table', label: 'Table', class: 'breaks', render: row => breakable(row.table) },
  { key: 'differences', label: 'Differences', render: row => html`<span class=${differencesOf(row) ? 'toned bad' : 'muted'}>${differencesOf(row) || 'None'}</span>` },
  { key: 'part', label: 'Written by', secondary: true, class: 'muted' },
  figure('rows', 'Rows', format.number),
];

/**
 * The compared tables. The report is open if none of them explains a failure.
 * @param {Verification} verification
 */
function Comparison({ succeeded, summary, compared, unlisted }) {
  return html`
    ${Boolean(compared?.length) && html`<${LocalTable} label="Compared tables" prefix="compared-" pageRows=${5} searchable=${false} columns=${COLUMNS} rows=${compared} />`}
    ${unlisted > 0 && html`<p class="muted small">The list leaves out the ${format.count(unlisted, 'table')} with the fewest differences.</p>`}
    <details open=${!succeeded && !compared?.some(differencesOf)}><summary>Report and notes</summary><${Code} text=${summary.join('\n')} /></details>`;
}

/**
 * A passed verification is not green, since it says nothing about the present.
 * @param {{name: string, actions?: unknown}} props without actions, it offers no repair either
 */
export function LastVerification({ name, actions }) {
  const [open, setOpen] = useState(false);
  const { data, error } = useApi(path`/deploy/operations/verifications/${name}`, {}, SLOWLY);
  const last = data?.verification;
  const hint = !last ? data && 'Not verified yet' : html`
    <${Status} state=${last.succeeded ? 'passed' : 'failed'} />${' '}
    <span title=${format.time(last.timeMs)}>${format.ago(last.timeMs)}</span>, of ${[last.name, ...last.tables].join(', ')}`;
  const repair = actions && last?.succeeded === false && html`<${Button} icon="edit" needs="administer" onClick=${() => setOpen(true)}>Repair<//>`;
  return html`
    <div class="verification">
      <${Section} title="Last verification" hint=${hint} actions=${html`<div class="row">${repair}${actions}</div>`}>
        ${last ? html`<${Comparison} ...${last} />` : !data && error && html`<${ErrorNotice} error=${error} />`}
      <//>
    </div>
    ${open && last && html`<${OperationDialog} action="repair" name=${last.name} onClose=${() => setOpen(false)} />`}`;
}

/**
 * The operations that run on a pipeline, from any client.
 * @param {{name: string}} props
 */
export function RunningOperations({ name }) {
  const [shown, setShown] = useState(/** @type {State | null} */ (null));
  /** @type {State[]} */
  const states = useApi(path`/deploy/operations/running/${name}`, {}, SLOWLY).data ?? [];
  const actionOf = (/** @type {State} */ state) => state.request.action.toLowerCase();
  return html`
    ${states.map(state => html`
      <${Notice} key=${state.id}>
        A ${actionOf(state)} of ${state.request.name} is running since ${format.time(state.startedMs)}.${' '}
        ${actionOf(state) in ACTIONS && html`<${Button} kind="quiet" onClick=${() => setShown(state)}>Show its progress<//>`}
        <${CancelButton} kind="quiet" state=${state} />
      <//>`)}
    ${shown && html`<${OperationDialog} action=${actionOf(shown)} name=${shown.request.name} running=${shown} onClose=${() => setShown(null)} />`}`;
}

/**
 * The buttons that verify, reload and recompute a pipeline or a part.
 * @param {{name: string, types: string[]}} props types are those of its parts, such as source
 */
export function OperationButtons({ name, types }) {
  const [open, setOpen] = useState(/** @type {Action | null} */ (null));
  return html`
    ${BUTTONS.filter(([, , type]) => types.includes(type)).map(([action, icon]) => html`
      <${Button} key=${action} icon=${icon} needs=${ACTIONS[action].needs} onClick=${() => setOpen(action)}>${ACTIONS[action].label}<//>`)}
    ${open && html`<${OperationDialog} action=${open} name=${name} onClose=${() => setOpen(null)}><${LastVerification} name=${name} /><//>`}`;
}
