import { html, Section } from '../../ui/index.js';

/**
 * The remarks of a connector and its tasks that need no action, each once. A note is a heading, and then a line for each item.
 * @param {{parts: import('./shared.js').Part[]}} props
 */
export function Notes({ parts }) {
  const notes = parts.flatMap(part => part.activity.problems).filter(problem => problem.note).map(note => note.lines);
  return notes.length > 0 && html`
    <${Section} title="Notes" hint="They need no action">
      ${[...Map.groupBy(notes, ([heading]) => heading)].map(([heading, alike]) => html`
        <div class="note">${heading}<ul>${[...new Set(alike.flatMap(lines => lines.slice(1)))].map(item => html`<li>${item}</li>`)}</ul></div>`)}
    <//>`;
}
