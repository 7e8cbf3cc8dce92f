import { ActionButton, api, format, html, setQuery } from '../../ui/index.js';
import { withRegistry } from '../records/commands.js';

/**
 * Deletes a version or its whole subject. A subject's only version goes with the subject.
 * @param {{subject: string, versions: number[], version: number, onDeleted: () => void}} props
 */
export function DeleteButtons({ subject, versions, version, onDeleted }) {
  async function deleteVersion() {
    await api.delete('schemas/subject', { query: { subject, version } });
    setQuery({ version: null, from: null });
  }
  async function deleteSubject() {
    await api.delete('schemas/subject', { query: { subject } });
    onDeleted();
  }
  // The key closes the dialog if polling brings another version while it asks.
  return html`
    ${versions.length > 1 && html`
      <${ActionButton} key=${version} label="Delete version ${version}" icon="trash" title="Delete version ${version} of ${subject}?"
          confirm="Delete the version" danger done="Version ${version} is deleted" run=${deleteVersion}
          command=${withRegistry('schemas delete', [subject, version], {}, 'none')}>
        <p>Its records stay readable. ${version === versions.at(-1) && `Version ${versions.at(-2)} becomes the latest.`}</p>
      <//>`}
    <${ActionButton} label="Delete subject" icon="trash" title="Delete ${subject}?" confirm="Delete the subject" danger typeToConfirm=${subject}
        done="Subject ${subject} is deleted" run=${deleteSubject} command=${withRegistry('schemas delete', [subject], {}, 'none')}>
      <p>
        This deletes the subject with ${format.count(versions.length, 'version')}. Its records stay readable.
        ${' '}Producers that don't register their schemas fail, and the next schema is not checked against these.
      </p>
    <//>`;
}
