/**
 * Runs the join of two tables by a foreign key.
 *
 * <pre>
 * left table --> RequestOperator --(requests, by foreign key)--> ResponseOperator <-- right table
 *     |                                                                |
 *     +--------> ResultOperator <--(responses, to the row's task)------+
 * </pre>
 *
 * <p>Each change of a left row causes one response, and so does each change of its partner. A response counts only if the row still has that foreign
 * key. Responses for one foreign key keep their order, so the last valid response has the partner's last value.
 */
@Deterministic
package dev.millrace.streams.operator.foreignkey;

import dev.millrace.streams.purity.Deterministic;
