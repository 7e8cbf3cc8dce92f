/** The identities with which the console reaches the brokers: the server's own, and those of its users. */
package dev.millrace.console.identity;
