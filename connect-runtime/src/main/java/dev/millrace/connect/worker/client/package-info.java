/** Creates Kafka clients, and creates, checks and reads topics with them. */
@IoShell
package dev.millrace.connect.worker.client;

import dev.millrace.connect.statemachine.IoShell;
