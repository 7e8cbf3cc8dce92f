/* global lunr, SECTIONS */
/* exported createSearch, termsOf */

/** @typedef {{section: Section, passage: Passage, score: number}} Hit */
/** @typedef {Map<number, number>} Scores by the number of a passage */

const HITS_MAX = 20;
const TERMS_MAX = 60;
const STEM_LENGTH_MIN = 6;

/** The share of a term's score that counts if it is not in a passage, but elsewhere in its section. */
const NEARBY = 0.5;

/** The share that counts for a synonym. The manual has one word for a thing, and its readers have several. */
const SYNONYM = 0.7;
const SYNONYMS = [
  'row record message event', 'column field', 'target sink destination', 'folder directory', 'setting config configuration option property',
  'slow fast performance speed throughput', 'large larger big huge size', 'delete remove drop', 'refuse reject deny', 'mend fix repair',
  'login authentication credentials', 'tls ssl encrypt', 'mirror cdc replicate sync', 'container docker', 'postgresql postgres',
  'password secret', 'change alter modify', 'separator delimiter',
];

/** These words of a question say nothing about its subject. */
const FILLERS = 'millrace happen want possible way please';

/** @type {Map<string, string[]>} */
const stems = new Map();

/**
 * Returns the stems of a text's words, without stop words. A name such as `db.timezone` or `JsonConverter` also yields its parts.
 * @param {string} text
 */
function termsOf(text) {
  return (text.replace(/(?<=\p{L})['’]\w{1,2}\b/gu, '').match(/[\p{L}\d]+([._-][\p{L}\d]+)*/gu) ?? []).flatMap(word => {
    const known = stems.get(word) ?? [...new Set([word, ...word.split(/[._-]|(?<=\p{Ll})(?=\p{Lu}\p{Ll})/u)])]
      .map(part => new lunr.Token(part.toLowerCase(), {}))
      .filter(token => lunr.stopWordFilter(token))
      .map(token => lunr.stemmer(token).toString());
    stems.set(word, known);
    return known;
  });
}

/**
 * Ranks the guide above the reference, and that above the pages for contributors and the changelog.
 * @param {Section} section
 */
function weightOf({ page }) {
  if (page.startsWith('guide/')) return 1.5;
  return /^(design\/|architecture$|changelog$|index$)/.test(page) ? 0.6 : 1;
}

/** Indexes the manual, and returns the function that finds the best sections for a query, each with its best passage. */
function createSearch() {
  const builder = new lunr.Builder();
  builder.field('title');
  builder.field('heading', { boost: 1.6 });
  builder.field('text');
  builder.b(0.5);
  const entries = SECTIONS.flatMap(section => section.passages.map(passage => ({ section, passage }))).map(({ section, passage }, id) => {
    const [title, heading, text] = [section.title, section.heading, passage.text].map(termsOf);
    builder.add({ id, title, heading, text }, { boost: passage.code ? 0.6 : 1 });
    return { section, passage, line: ` ${heading.join(' ')} | ${text.join(' ')} ` };
  });
  const index = builder.build();
  const synonyms = SYNONYMS.map(termsOf);
  const fillers = termsOf(FILLERS);

  /**
   * Scores the passages with a term or a synonym. An unknown term may be unfinished or mistyped.
   * @param {string} term
   */
  function withTerm(term) {
    /** @type {Scores} */
    const scores = new Map();
    const add = (/** @type {string} */ word, /** @type {number} */ share, way = {}) => index.query(query => query.term(word, way))
      .forEach(({ ref, score }) => scores.set(Number(ref), Math.max(score * share, scores.get(Number(ref)) ?? 0)));
    add(term, 1);
    synonyms.find(words => words.includes(term))?.forEach(word => add(word, SYNONYM));
    if (scores.size === 0) add(term, SYNONYM, { wildcard: lunr.Query.wildcard.TRAILING });
    if (scores.size === 0 && term.length > 4) add(term, SYNONYM, { editDistance: 1 });
    // An unfinished word may be longer than its stem.
    for (let end = term.length - 1; scores.size === 0 && end >= STEM_LENGTH_MIN; end--) add(term.slice(0, end), SYNONYM);
    return scores;
  }

  /**
   * Scores the passages in which two terms follow each other. A rare pair counts more.
   * @param {string} pair
   * @returns {Scores}
   */
  function withPair(pair) {
    const ids = entries.flatMap(({ line }, id) => line.includes(` ${pair} `) ? [id] : []);
    return new Map(ids.map(id => [id, Math.log(entries.length / ids.length) / 2]));
  }

  /**
   * Scores the passages with a name that is a stop word, such as `--from` or `every`. A passage that begins with it comes first.
   * @param {string} name
   * @returns {Scores}
   */
  function withName(name) {
    return new Map(entries.flatMap(({ passage }, id) => {
      const at = passage.text.split(/[^\w-]+/).indexOf(name);
      return at < 0 ? [] : [[id, 1 / (1 + at)]];
    }));
  }

  return (/** @type {string} */ query) => {
    const terms = termsOf(query).filter((term, _, all) => all.length === 1 || !fillers.includes(term)).slice(0, TERMS_MAX);
    const pairs = terms.slice(1).map((term, i) => `${terms[i]} ${term}`);
    const names = query.split(/\s+/).filter(word => /\w/.test(word) && (terms.length === 0 || word.startsWith('--')));
    const parts = [...[...new Set(terms)].map(withTerm), ...[...new Set(pairs)].map(withPair), ...names.map(withName)].map(own => {
      /** @type {Map<Section, number>} */
      const nearby = new Map();
      own.forEach((score, id) => nearby.set(entries[id].section, Math.max(score * NEARBY, nearby.get(entries[id].section) ?? 0)));
      return { own, nearby };
    });
    /** @type {Map<Section, Hit>} */
    const best = new Map();
    entries.forEach(({ section, passage }, id) => {
      const quoted = passage.messages.some(message => message.every(part => query.includes(part)));
      if (!quoted && !parts.some(({ own }) => own.has(id))) return;
      const sum = parts.reduce((total, { own, nearby }) => total + (own.get(id) ?? nearby.get(section) ?? 0), 0);
      const score = quoted ? Number.MAX_VALUE : sum * weightOf(section);
      if (score > (best.get(section)?.score ?? 0)) best.set(section, { section, passage, score });
    });
    return [...best.values()].sort((a, b) => b.score - a.score).slice(0, HITS_MAX);
  };
}
