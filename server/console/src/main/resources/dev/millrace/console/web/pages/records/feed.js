import { api, ApiError, useMemo, usePoll } from '../../ui/index.js';

/**
 * @typedef {object} Payload a key, a value or a header's value
 * @property {string} format
 * @property {string} text
 * @property {number} [schemaId]
 * @property {string} [schema] of Connect's envelope
 * @property {string} [error]
 */

/**
 * @typedef {object} ShownRecord
 * @property {number} partition
 * @property {number} offset
 * @property {number} timestamp
 * @property {Payload | null} key
 * @property {Payload | null} value
 * @property {{name: string, value: Payload | null}[]} headers
 * @property {number} keyBytes
 * @property {number} valueBytes
 * @property {boolean} cut
 */

/**
 * @typedef {object} Search without an offset or a time, the newest records come first
 * @property {string} [partition]
 * @property {string} [offset]
 * @property {string} [time]
 * @property {string} [key]
 * @property {string} [filter]
 * @property {string} [keyFormat]
 * @property {string} [valueFormat]
 * @property {boolean} [uncommitted]
 */

const PAGE_ROWS = 50;
const LIVE_ROWS_MAX = 200;
const LIVE_INTERVAL_MS = 1000;

/**
 * Asks for one page of a search.
 * @param {string} topic
 * @param {Search & {cursor?: string | null, since?: string, limit: number, lines?: boolean}} search
 * @param {AbortSignal} signal
 */
export function requestPage(topic, search, signal) {
  return api.post('records/search', search, { query: { topic }, signal });
}

/** @param {Search} search */
export const isNewestFirst = search => search.offset === undefined && search.time === undefined;

/** @param {number} wanted */
function emptyFeed(wanted) {
  return {
    /** @type {ShownRecord[]} */
    rows: [],
    wanted,
    /** @type {string | null | undefined} undefined before the first answer, null after the last */
    cursor: undefined,
    /** @type {string | undefined} */
    ends: undefined,
    /** Whether the cursor goes on right after the last row. */
    gapless: true,
    stopped: false,
    partitions: 0,
    passed: 0,
    remaining: 0,
    examined: 0,
    failed: 0,
    failure: '',
    /** The offsets that a live view has passed over. */
    skipped: 0,
    /** @type {unknown} an error that each repetition would have too */
    refusal: undefined,
  };
}

/** @typedef {ReturnType<typeof emptyFeed>} Feed */

/** @param {Feed} feed */
const isSearching = feed => feed.cursor === undefined || (feed.cursor !== null && !feed.stopped && feed.rows.length < feed.wanted);

/** @type {(feed: Feed, page: any) => Partial<Feed>} */
const counted = (feed, page) => ({
  partitions: page.partitions,
  examined: feed.examined + page.examined,
  failed: feed.failed + page.failed,
  failure: feed.failure || (page.failure ?? ''),
});

/** @type {(feed: Feed, page: any) => Partial<Feed>} */
const continued = (feed, page) => ({
  ...counted(feed, page),
  rows: [...feed.rows, ...page.records],
  cursor: page.cursor,
  ends: feed.ends ?? page.ends,
  passed: feed.passed + page.passed,
  remaining: page.remaining,
});

/** @type {(text: string) => Record<number, number>} the offsets by their partitions */
const offsets = text => Object.fromEntries(text.split(',').map(pair => pair.split(':').map(Number)));

/** @type {(feed: Feed, page: any) => Partial<Feed>} */
function arrived(feed, page) {
  const [beginnings, ends, before] = [page.beginnings, page.ends, feed.ends].map(offsets);
  // Deleted records leave the list. A partition that has shrunk belongs to a new topic of the same name.
  const kept = feed.rows.filter(({ partition, offset }) => offset >= beginnings[partition] && ends[partition] >= before[partition]);
  const rows = [...page.records, ...kept];
  const rowsMax = Math.max(LIVE_ROWS_MAX, feed.wanted);
  return {
    ...counted(feed, page),
    rows: rows.slice(0, rowsMax),
    ends: page.ends,
    skipped: feed.skipped + page.remaining,
    gapless: feed.gapless && !page.remaining && rows.length <= rowsMax,
  };
}

/**
 * Searches a topic with a series of requests until a page of records is found, and then follows it.
 * @param {string} topic
 * @param {Search} search
 * @param {{live: boolean, run?: number}} options a change of run starts the search again
 */
export function useFeed(topic, search, { live, run }) {
  const feed = useMemo(() => emptyFeed(PAGE_ROWS), [topic, JSON.stringify(search), run]);
  const follows = live && isNewestFirst(search);

  /** @param {AbortSignal} signal */
  async function advance(signal) {
    if (isSearching(feed)) {
      const page = await requestPage(topic, { ...search, cursor: feed.cursor, limit: feed.wanted - feed.rows.length }, signal);
      if (!signal.aborted) Object.assign(feed, continued(feed, page));
      if (isSearching(feed)) poll.refresh();
    } else if (follows) {
      const page = await requestPage(topic, { ...search, since: feed.ends, limit: LIVE_ROWS_MAX }, signal);
      if (!signal.aborted) Object.assign(feed, arrived(feed, page));
    }
  }

  /** @type {import('../../lib/poll.js').Poll<Feed>} */
  const poll = usePoll(async signal => {
    if (feed.refusal) throw feed.refusal;
    await advance(signal).catch(error => {
      if (error instanceof ApiError && [400, 403].includes(error.status)) feed.refusal = error;
      throw error;
    });
    return { ...feed };
  }, [feed], { intervalMs: follows ? LIVE_INTERVAL_MS : 0 });

  /** A right may have been granted meanwhile. */
  function refresh() {
    feed.refusal = undefined;
    poll.refresh();
  }

  return {
    poll: { ...poll, refresh },
    follows,
    searching: poll.data !== undefined && !poll.error && isSearching(poll.data),
    hasMore: poll.data !== undefined && (poll.data.cursor !== null || !poll.data.gapless),
    stop() {
      feed.stopped = true;
      poll.refresh();
    },
    /** Goes on with a stopped search, or looks for a further page. */
    more() {
      const wanted = feed.rows.length < feed.wanted ? feed.wanted : feed.rows.length + PAGE_ROWS;
      Object.assign(feed, feed.gapless ? { wanted, stopped: false } : emptyFeed(wanted));
      poll.refresh();
    },
  };
}
