/** Declarative deployment: the differences between wanted and present connectors, their rollout, and their history. */
@Deterministic
package dev.millrace.connect.deploy;

import dev.millrace.connect.statemachine.Deterministic;
