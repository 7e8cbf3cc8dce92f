/** Finds, masks and encrypts the secrets in configs, and removes them from text. */
@Deterministic
package dev.millrace.connect.secret;

import dev.millrace.connect.statemachine.Deterministic;
