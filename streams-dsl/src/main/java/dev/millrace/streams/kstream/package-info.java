/**
 * The API for topologies: streams, tables, windows, options of operators, and the functions that programs pass in.
 *
 * <p>Results are those of Kafka Streams, except in these cases:
 *
 * <ul>
 *   <li>A stream that is merged with itself has each record twice.
 *   <li>A join of tables sends the deletions that Kafka Streams misses when both sides change in one commit, or when a row loses its
 *       partner by a foreign key and changes again. A foreign-key join may repeat a result if one record changes both rows.
 *   <li>An old value is the last value sent, so a new row of an aggregate or a new sliding window has none.
 *   <li>A final result is sent once, also after a jump of the clock, and not a millisecond early. Its window has no row for a lookup before
 *       that.
 *   <li>A session is open at exactly end + gap + grace, and a record next to a closed session leaves it closed.
 *   <li>A join window of no time joins equal timestamps. A join finds no partner in an expired window, even in a cache.
 *   <li>A cache sends its keys in the order of their first change. For an aggregate of a stream, it sends null for a new key as a deletion,
 *       and a deletion has the time of the newest record.
 *   <li>A restart repeats no punctuation on stream time. In the test driver, each task has its own stream time.
 * </ul>
 */
@Deterministic
package dev.millrace.streams.kstream;

import dev.millrace.streams.purity.Deterministic;
