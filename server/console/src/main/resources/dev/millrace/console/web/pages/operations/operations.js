import { Button, Code, ErrorNotice, format, html, Notice, path, Status, useApi, useState } from '../../ui/index.js';
import { ACTIONS, CancelButton, OperationDialog } from './dialog.js';

/** @typedef {import('./operation.js').Action} Action */
/** @typedef {import('./operation.js').State} State */

/** Each answer costs the worker a read of its history. */
const SLOWLY = { intervalMs: 10_000 };

/** @type {[Action, import('../../ui/icon.js').IconName, string][]} with the type of part that the action needs */
const BUTTONS = [['verify', 'check', 'sink'], ['reload', 'download', 'source'], ['recompute', 'undo', 'job']];

/** @param {{name: string, actions?: unknown}} props without actions, it offers no repair either */
export function LastVerification({ name, actions }) {
  const [open, setOpen] = useState(false);
  const { data, error } = useApi(path`/deploy/operations/verifications/${name}`, {}, SLOWLY);
  const last = data?.verification;
  return html`
    <div class="stack verification">
      <div class="row">
        ${last && html`<${Status} state=${last.succeeded ? 'passed' : 'failed'} tone=${last.succeeded ? 'good' : 'bad'} />`}
        <span class="muted">
          ${last ? `Last verification, of ${[last.name, ...last.tables].join(', ')} at ${format.time(last.timeMs)}` : data && 'Not verified yet'}
        </span>
        <span class="grow" />
        ${actions && last?.succeeded === false && html`<${Button} icon="edit" needs="administer" onClick=${() => setOpen(true)}>Repair<//>`}
        ${actions}
      </div>
      ${last ? html`<${Code} text=${last.summary.join('\n')} />` : !data && error && html`<${ErrorNotice} error=${error} />`}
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
