/** The roles of HTTP clients, the ACLs that grant them, and the caller of a route. */
@Deterministic
package dev.millrace.connect.access;

import dev.millrace.connect.statemachine.Deterministic;
