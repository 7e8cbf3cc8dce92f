/** Positions: the states that sources really had, as offsets of the topics that follow from them. A worker offers them to its tasks. */
package dev.millrace.rows.position;
