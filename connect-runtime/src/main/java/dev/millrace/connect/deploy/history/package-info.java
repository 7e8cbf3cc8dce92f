/** The history of connectors and deployments: its records, the owners that follow from it, and rollbacks. */
@Deterministic
package dev.millrace.connect.deploy.history;

import dev.millrace.connect.statemachine.Deterministic;
