import { html, useLayoutEffect, useRef, useState } from '../../ui/index.js';
import { autocompletion } from '../../vendor/editor/autocomplete.js';
import { defaultKeymap, history, historyKeymap } from '../../vendor/editor/commands.js';
import { tagHighlighter, tags } from '../../vendor/editor/highlight.js';
import { bracketMatching, syntaxHighlighting } from '../../vendor/editor/language.js';
import { EditorView, keymap, lineNumbers, placeholder } from '../../vendor/editor/view.js';
import { COMPLETIONS, DIALECT } from './completion.js';

const COLORS = tagHighlighter([
  { tag: [tags.keyword, tags.null], class: 'sql-keyword' },
  { tag: [tags.string, tags.number, tags.bool], class: 'sql-literal' },
  { tag: tags.special(tags.string), class: 'sql-name' },
  { tag: tags.comment, class: 'faint' },
]);

/** When Chromium replaces colored text itself, it adds an inline style, which the page's policy refuses. */
const OVERTYPING = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/**
 * Creates CodeMirror's editor, which owns the text. Tab leaves it, as any other field.
 * @param {string} initial
 * @param {{onChange: (sql: string) => void, onRun: () => void}} handlers
 */
export function useEditor(initial, handlers) {
  const latest = useRef(handlers);
  latest.current = handlers;
  return useState(() => new EditorView({
    doc: initial,
    extensions: [
      DIALECT, syntaxHighlighting(COLORS), bracketMatching(), lineNumbers(), history(), EditorView.lineWrapping, OVERTYPING,
      autocompletion({ override: COMPLETIONS, icons: false }),
      placeholder('SELECT country, sum(amount) FROM orders GROUP BY country ORDER BY 2 DESC'),
      keymap.of([{ key: 'Mod-Enter', run: () => { latest.current.onRun(); return true; } }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': 'SQL' }),
      EditorView.updateListener.of(update => update.docChanged && latest.current.onChange(update.state.doc.toString())),
    ],
  }))[0];
}

/**
 * Writes a name at the cursor.
 * @param {EditorView} view
 * @param {string} name
 */
export function insert(view, name) {
  const before = view.state.sliceDoc(0, view.state.selection.main.from);
  view.dispatch(view.state.replaceSelection(/[^\s.(]$/.test(before) ? ` ${name}` : name));
  view.focus();
}

/** @param {{view: EditorView, invalid: boolean}} props */
export function Editor({ view, invalid }) {
  const parent = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    parent.current?.append(view.dom);
    return () => view.destroy();
  }, [view]);
  useLayoutEffect(() => { view.contentDOM.ariaInvalid = String(invalid); }, [view, invalid]);
  return html`<div class="sql-editor" ref=${parent} />`;
}
