/** Runs the plugin in authorizer.class.name, and connects it to the ACLs in the metadata. */
@IoShell
package dev.millrace.broker.authorizer;

import dev.millrace.broker.statemachine.IoShell;
