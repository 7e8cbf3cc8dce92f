import { JSON_TOKEN, stringifyJson } from '../lib/json.js';
import { html, useMemo } from '../lib/preact.js';
import { CopyButton } from './button.js';

/** Longer JSON has no colors, which cost an element for each value. */
const COLORED_TOKENS_MAX = 10_000;

/** Bounds the blanks of deeply nested JSON. */
const INDENTS_MAX = 24;

/**
 * Returns the tokens of JSON with line breaks between them. Digits and the order of keys stay as they are.
 * @param {string} json
 */
function layOut(json) {
  const tokens = json.match(JSON_TOKEN) ?? [];
  let depth = 0;
  const newLine = () => `\n${'  '.repeat(Math.min(depth, INDENTS_MAX))}`;
  return tokens.map((token, i) => {
    if (token === '{' || token === '[') {
      depth++;
      return { text: token + ('}]'.includes(tokens[i + 1]) ? '' : newLine()) };
    }
    if (token === '}' || token === ']') {
      depth--;
      return { text: ('{['.includes(tokens[i - 1]) ? '' : newLine()) + token };
    }
    if (token === ',' || token === ':') return { text: token + (token === ',' ? newLine() : ' ') };
    return { text: token, kind: tokens[i + 1] === ':' ? 'key' : token.startsWith('"') ? 'string' : 'literal' };
  });
}

/** @param {string} json */
export const indentJson = json => layOut(json).map(part => part.text).join('');

/** @param {string} text */
function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Preformatted text, such as a stack trace, with a button that copies it.
 * @param {{text: string, children?: import('../lib/preact.js').Children}} props children draw the text in another form
 */
export function Code({ text, children }) {
  return html`<div class="code"><pre tabindex="0">${children ?? text}</pre><${CopyButton} text=${text} /></div>`;
}

/**
 * Indented JSON, of a value or of its text. Text that is no JSON is shown as it is.
 * @param {{value?: unknown, text?: string}} props
 */
export function JsonView({ value, text }) {
  const json = text ?? stringifyJson(value);
  return useMemo(() => {
    const parts = isJson(json) ? layOut(json) : [{ text: json, kind: undefined }];
    const colored = parts.length > COLORED_TOKENS_MAX ? undefined
      : parts.map(part => part.kind ? html`<span class="json-${part.kind}">${part.text}</span>` : part.text);
    return html`<${Code} text=${parts.map(part => part.text).join('')}>${colored}<//>`;
  }, [json]);
}

/**
 * A command for the user's shell.
 * @param {{text: string}} props
 */
export function Command({ text }) {
  // An option stays on one line with its value.
  const parts = text.split(/(?<= )(--[a-z-]+(?: \w[^\s']*(?= |$))?)/).map((part, i) => i % 2 ? html`<span>${part}</span>` : part);
  return html`<div class="command"><code>${parts}</code><${CopyButton} text=${text} label="Copy the command" /></div>`;
}
