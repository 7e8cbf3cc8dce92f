/** Encrypts and decrypts the bytes of one connection. */
@IoShell
package dev.millrace.broker.network.tls;

import dev.millrace.broker.statemachine.IoShell;
