import { about, Empty, href, html, Loaded, Segmented, setQuery, useApi, useQuery } from '../../ui/index.js';
import { RegisterButton } from './register.js';
import { SubjectView } from './subject-view.js';

/** @param {{topic: string}} props */
function TopicSubjects({ topic }) {
  const query = useQuery();
  /** @param {{subject: string}[]} rows */
  function draw(rows) {
    const parts = rows.map(row => row.subject.slice(topic.length + 1));
    if (!parts.length) {
      return html`
        <${Empty} icon="schema" title="No schemas">
          The registry has no subject ${topic}-value or ${topic}-key. <a href=${href(['schemas'])}>All subjects</a>
          <p><${RegisterButton} subject="${topic}-value" /></p>
        <//>`;
    }
    const part = parts.find(each => each === query.part) ?? parts[0];
    const subject = `${topic}-${part}`;
    return html`
      <div class="row">
        ${parts.length > 1 && html`
          <${Segmented} label="Part" value=${part} options=${[{ value: 'value', label: 'Value' }, { value: 'key', label: 'Key' }]}
            onChange=${(/** @type {string} */ chosen) => setQuery({ part: chosen, version: null, from: null })} />`}
        <span class="muted">Subject <a href=${href(['schemas', subject])}>${subject}</a></span>
      </div>
      <${SubjectView} key=${subject} subject=${subject} onDeleted=${() => setQuery({ part: null, version: null, from: null })} />`;
  }
  return html`<${Loaded} poll=${useApi('schemas/topic', { topic }, { intervalMs: 10_000 })}>${draw}<//>`;
}

/**
 * The schemas of a topic's values and keys.
 * @param {{topic: string}} props
 */
export function SchemasTab({ topic }) {
  return about.registry ? html`<${TopicSubjects} topic=${topic} />`
    : html`<${Empty} icon="schema" title="This node has no schema registry">Add schemas to process.roles, or set schema.registry.url.<//>`;
}
