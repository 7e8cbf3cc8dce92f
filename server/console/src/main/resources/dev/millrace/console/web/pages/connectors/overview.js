import {
  ActionButton, api, Code, command, ConnectorHistory, format, href, html, Notice, path, Section, Status, Table, Tile, Tiles,
} from '../../ui/index.js';

/** @typedef {import('./shared.js').Details} Details */
/** @typedef {import('./shared.js').Part} Part */

/** @param {number | null | undefined} task */
const labelOf = task => task === null || task === undefined ? 'Connector' : `Task ${task}`;

/**
 * Says why a part moves no records, and when it restarts.
 * @param {Part} part
 */
function remarks({ activity: { waits_for: awaited, blocked_since: blockedMs, next_restart_at: restartMs, restarts } }) {
  return [
    awaited.length > 0 && `Waits for ${awaited.join(', ')} to catch up.`,
    blockedMs !== null && `Blocked in a call that began ${format.ago(blockedMs)}.`,
    restarts > 0 && `${format.count(restarts, 'automatic restart')} in a row.`,
    restartMs !== null && `Restarts in ${format.duration(Math.ceil(Math.max(1, restartMs - Date.now()) / 1000) * 1000)}.`,
  ].filter(Boolean).join(' ');
}

/** @param {{name: string, parts: Part[], sink: boolean}} props */
function Tasks({ name, parts, sink }) {
  /** @type {(figure: (flow: Part['activity']['flow']) => unknown) => (part: Part) => unknown} */
  const ofTask = figure => part => part.id === undefined ? '' : figure(part.activity.flow);
  /** @param {Part} part */
  const restart = ({ id }) => id === undefined ? '' : html`
    <${ActionButton} kind="quiet" icon="refresh" label="Restart task" title="Restart task ${id} of ${name}?" confirm="Restart"
      done="Task ${id} restarts" command=${command('restart', [name], { task: id })}
      run=${() => api.post(path`/connectors/${name}/tasks/${id}/restart`)} />`;
  /** @type {import('../../ui/table.js').Column<Part>[]} */
  const columns = [
    { key: 'id', label: 'Part', class: 'nowrap', render: part => labelOf(part.id) },
    { key: 'state', label: 'State', render: part => html`<${Status} state=${part.state} />` },
    { key: 'worker_id', label: 'Worker', secondary: true },
    { key: 'records', label: 'Records', numeric: true, secondary: true, render: ofTask(flow => format.number(flow.records)) },
    { key: 'rate', label: 'Rate', numeric: true, secondary: true, render: ofTask(flow => format.rate(flow.records_per_second)) },
    ...sink ? [{ key: 'lag', label: 'Lag', numeric: true, secondary: true, render: ofTask(flow => format.number(flow.lag)) }] : [],
    {
      key: 'progress', label: 'Last record', numeric: true, secondary: true,
      render: part => part.ms_since_progress === null ? '' : format.ago(Date.now() - part.ms_since_progress),
    },
    { key: 'restart', label: '', numeric: true, render: restart },
  ];
  return html`<${Table} label="Tasks" columns=${columns} rows=${parts} rowKey=${(/** @type {Part} */ part) => part.id} details=${remarks} />`;
}

/** @param {{title: string, hint: string, findings: {origin: string, text: string}[]}} props */
function Findings({ title, hint, findings }) {
  return findings.length > 0 && html`
    <${Section} card title=${title} hint=${hint}>
      <ul class="findings">${findings.map(({ origin, text }) => html`<li><p class="muted small">${origin}</p>${text}</li>`)}</ul>
    <//>`;
}

/** @param {{details: Details}} props */
export function Overview({ details: { row, parts, failures, pastFailures, topics } }) {
  const sink = row.type === 'sink';
  const records = parts.reduce((sum, part) => sum + Number(part.activity.flow.records), 0);
  const warnings = parts.flatMap(({ id, state, activity }) => [
    ...activity.warnings.map(text => ({ origin: labelOf(id), text })),
    ...activity.flow.last_error && state !== 'FAILED'
      ? [{ origin: `${labelOf(id)}, last error of a record or write`, text: activity.flow.last_error }] : [],
  ]);
  const recent = pastFailures.map(({ task, timeMs, worker, error }) =>
    ({ origin: `${format.time(timeMs)}, ${labelOf(task).toLowerCase()} on ${worker}`, text: error }));
  return html`
    ${failures.map(({ task, cause, trace }) => html`
      <${Notice} key=${task} tone="bad">
        <strong>${labelOf(task)} has failed:</strong> ${cause}
        <details><summary>Stack trace</summary><${Code} text=${trace} /></details>
      <//>`)}
    <${Tiles}>
      <${Tile} label="Rate" value=${format.rate(row.rate)} />
      ${sink && html`<${Tile} label="Lag" value=${format.number(row.lag)} />`}
      <${Tile} label="Records" value=${format.number(records)} hint="since the tasks' start" />
      <${Tile} label="Failed records" value=${format.number(row.failedRecords)} tone=${Number(row.failedRecords) ? 'warn' : undefined} />
      <${Tile} label="Running tasks" value="${row.runningTasks} of ${row.tasks}" tone=${row.failedTasks ? 'bad' : undefined} />
    <//>
    <${Findings} title="Warnings" hint="Since the last start" findings=${warnings} />
    <${ConnectorHistory} name=${row.name} height=${120} />
    <${Section} title="Tasks"><${Tasks} name=${row.name} parts=${parts} sink=${sink} /><//>
    <${Section} card title=${sink ? 'Input topics' : 'Output topics'}>
      <div class="topic-links">
        ${topics.length ? topics.map(topic => html`<a href=${href(['topics', topic])}>${topic}</a>`) : html`<span class="muted">None yet</span>`}
      </div>
    <//>
    <${Findings} title="Recent failures" hint="Newest first" findings=${recent} />`;
}
