/** Verifies the logins of HTTP clients against the cluster's users, and owns their sessions. */
package dev.millrace.server.login;
