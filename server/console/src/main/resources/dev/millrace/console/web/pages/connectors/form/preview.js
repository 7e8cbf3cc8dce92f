import {
  api, Badge, Button, Command, Dialog, Empty, html, Loaded, Loading, Notice, Properties, Segmented, usePoll, useState,
} from '../../../ui/index.js';

/** @typedef {{name: string, dropped: boolean, changes: {name: string, text: string}[]}} Stage */

/** @param {Stage} stage */
const errorOf = stage => stage.changes.find(part => part.name === 'error');

/** @param {{stage: Stage}} props */
function StageView({ stage }) {
  const error = errorOf(stage);
  return html`
    <li class=${error ? 'bad' : stage.dropped ? 'warn' : ''}>
      <div class="row">
        <strong>${stage.name}</strong>
        ${stage.dropped ? html`<${Badge} tone="warn">Dropped<//>` : !stage.changes.length && html`<span class="muted">unchanged</span>`}
      </div>
      ${error ? html`<p class="toned">${error.text}</p>` : html`
        <${Properties} items=${stage.changes.map(({ name, text }) => [name, html`<code>${text}</code>`])} />`}
    </li>`;
}

/** @param {{config: import('../shared.js').Config}} props */
function Records({ config }) {
  const poll = usePoll(signal => api.post('connectors/preview', config, { signal }), [], { intervalMs: 0 });
  const [chosen, setChosen] = useState('0');
  /** @param {Stage[][]} records */
  function draw(records) {
    if (!records.length) return html`<${Empty} title="No records">The connector's input is empty.<//>`;
    const options = records.map((stages, i) => ({
      value: String(i),
      label: `Record ${i + 1}${stages.some(errorOf) ? ': fails' : stages.some(stage => stage.dropped) ? ': dropped' : ''}`,
    }));
    return html`
      <${Segmented} label="Record" value=${chosen} options=${options} onChange=${setChosen} />
      <ol class="stages">${records[Number(chosen)]?.map(stage => html`<${StageView} stage=${stage} />`)}</ol>`;
  }
  return poll.loading ? html`<${Loading} label="Reading the first records, for at most 10 s…" />` : html`<${Loaded} poll=${poll}>${draw}<//>`;
}

/**
 * The first records of a config after each stage. A source starts only at the user's word.
 * @param {{config: import('../shared.js').Config, sink: boolean, command: string, onClose: () => void}} props
 */
export function PreviewDialog({ config, sink, command, onClose }) {
  const [started, setStarted] = useState(sink);
  return html`
    <${Dialog} title="Preview" size="wide" onClose=${onClose}>
      <p class="muted">Each stage shows the parts of the record that it changes. Nothing is written or committed.</p>
      ${started ? html`<${Records} config=${config} />` : html`
        <${Notice} tone="warn">
          The preview starts the source without offsets. A plugin of another maker can change its system just by reading: it may
          create a replication slot, or take messages from a queue.
        <//>
        <div><${Button} kind="primary" icon="play" data-focus="" onClick=${() => setStarted(true)}>Start the source<//></div>`}
      <div><p class="caption">The same on the command line, with the JSON view in a file</p><${Command} text=${command} /></div>
    <//>`;
}
