/** The users and ACLs of any cluster, through Kafka's Admin client. */
package dev.millrace.cli.users;
