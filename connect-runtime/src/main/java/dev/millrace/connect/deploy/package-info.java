/** Declarative deployment: the differences between wanted and present connectors, and their rollout. */
@Deterministic
package dev.millrace.connect.deploy;

import dev.millrace.connect.statemachine.Deterministic;
