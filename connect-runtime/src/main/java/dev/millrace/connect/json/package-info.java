/** Converts between Connect's data and the format of Kafka's JSON converter, without changing a value. Also has the workers' own JSON mapper. */
@Deterministic
package dev.millrace.connect.json;

import dev.millrace.connect.statemachine.Deterministic;
