/** Decides who may send a request: logins, sessions, and the password of the process's own clients. */
package dev.millrace.server.http.guard;
